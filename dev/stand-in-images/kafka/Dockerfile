ARG BASE
FROM $BASE
COPY kafka /opt/kafka/libs
COPY log4j2.properties /opt/kafka/config/
COPY run /etc/kafka/docker/run
RUN mkdir -p /var/lib/kafka/data
EXPOSE 9092
CMD ["/etc/kafka/docker/run"]
