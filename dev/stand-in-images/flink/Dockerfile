# As far as the job's image uses the official one: the jars, and no scripts. Its user flink is a number.
ARG BASE
FROM $BASE
COPY flink /opt/flink/lib
RUN mkdir -p /opt/flink/plugins
