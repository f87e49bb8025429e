ARG BASE
FROM $BASE
COPY entrypoint /usr/local/bin/
EXPOSE 6379
ENTRYPOINT ["entrypoint"]
CMD ["redis-server"]
