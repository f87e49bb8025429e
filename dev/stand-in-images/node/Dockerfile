ARG BASE
FROM $BASE
COPY octokit-* /opt/examples
COPY npm /usr/local/bin/
