ARG BASE
FROM $BASE
COPY standalone /opt/hookline/lib
COPY libchdb.so /opt/hookline/
COPY entrypoint /usr/local/bin/
ENV CLICKHOUSE_USER=hookline_migration
EXPOSE 8123
ENTRYPOINT ["entrypoint"]
