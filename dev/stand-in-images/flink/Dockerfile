# As far as the job's image uses the official one: the jars, and no scripts. Its user flink is a number.
ARG BASE
FROM $BASE
ENV PATH=/usr/local/bin:/usr/bin:/usr/sbin
COPY flink /opt/flink/lib
RUN mkdir -p /opt/flink/plugins
