# The image of a node, and of the command line. Built from the top of the repository, after ./holdfast has built itself:
#   ./holdfast --version && docker-compose build
#
# BASE needs a Java runtime 25 on its PATH, bash, and util-linux (setpriv, setsid), as Debian and Ubuntu have. On a
# machine that pulls no images, infra/docker/base builds one: HOLDFAST_BASE=holdfast/base docker-compose build
ARG BASE=eclipse-temurin:25-jre
FROM ${BASE}
COPY services/cli/target/lib /opt/holdfast/lib
# The class archive, for this Java. Without it all works, only slower.
RUN java -cp '/opt/holdfast/lib/*' dev.holdfast.host.process.ClassArchive /opt/holdfast/lib || true
COPY infra/examples /opt/holdfast/infra/examples
COPY infra/docker/demo /opt/holdfast/infra/docker/demo
COPY infra/docker/holdfast infra/docker/healthy /usr/local/bin/
# Empty volumes that are mounted here belong to whom docker-compose.yml runs everything as: nothing in it has to be root.
RUN mkdir -p /data/a /data/b /data/c /console /kafdrop-login && chown -R 10001:10001 /data /console /kafdrop-login
# So that the examples are where the documentation says.
WORKDIR /opt/holdfast
ENV HOLDFAST_DATA=/data
ENTRYPOINT ["holdfast"]
CMD ["--help"]
