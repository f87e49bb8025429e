ARG BASE
FROM $BASE
COPY octokit-*.tgz /opt/examples.tgz
COPY npm /usr/local/bin/
