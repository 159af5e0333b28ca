# After mvn package: docker build -f server/deploy/Dockerfile -t agwp server/dist/target/agwp/lib
# Distroless has no tags for its releases: for an image that can be built again, give BASE with a digest.
ARG BASE=gcr.io/distroless/java17-debian13:nonroot

FROM docker.io/library/busybox:1.37.0 AS files
# The path of java in BASE.
ARG JAVA=/usr/bin/java
COPY agwp-server.jar agwp.jar ag-*.jar contract-diff.jar /files/app/
# The driver for SQLite would unpack its library at each start, and needs a folder for that in which one may both write and execute.
RUN unzip -p /files/app/agwp-server.jar "org/sqlite/native/Linux/$(uname -m)/libsqlitejdbc.so" > /files/app/libsqlitejdbc.so \
    && test -s /files/app/libsqlitejdbc.so \
    && chmod 444 /files/app/libsqlitejdbc.so \
    && mkdir /files/data /files/bin
# The image has no shell for the launchers. Instead, each jar gets a #! line, which makes it executable and which Java ignores.
# A #! line allows one argument, so the server's options are in a file.
RUN set -e; echo "-Dorg.sqlite.lib.path=/app -jar" > /files/app/agwp-server.args; \
    chmod 444 /files/app/agwp-server.args; \
    for jar in /files/app/*.jar; do \
      name=$(basename "$jar" .jar); \
      if [ "$name" = agwp-server ]; then argument=@/app/agwp-server.args; else argument=-jar; fi; \
      { echo "#!$JAVA $argument"; cat "$jar"; } > "$jar.new"; \
      mv -f "$jar.new" "$jar"; \
      chmod 555 "$jar"; \
      ln -s "/app/$name.jar" "/files/bin/$name"; \
    done

FROM ${BASE}
COPY --from=files /files/app /app
COPY --from=files /files/bin /usr/local/bin
COPY --from=files --chown=65532:65532 /files/data /data

# An archive of classes fits one JVM and one jar, so it is made here. In two steps, since -XX:ArchiveClassesAtExit fails on a JVM that comes
# without an archive of its own.
USER 0
RUN ["java", "-XX:-UsePerfData", "-XX:DumpLoadedClassList=/app/classes.txt", "-Dorg.sqlite.lib.path=/app", "-jar", "/app/agwp-server.jar", "train"]
RUN ["java", "-XX:-UsePerfData", "-Xlog:disable", "-Xshare:dump", "-XX:SharedClassListFile=/app/classes.txt", \
    "-XX:SharedArchiveFile=/app/agwp-server.jsa", "-cp", "/app/agwp-server.jar"]

# A number, by which Kubernetes can tell that it is not root.
USER 65532:65532
# Where SQLite has its file without AGWP_DB. No VOLUME: a replica that lacks AGWP_DB shall fail, not serve a database of its own.
WORKDIR /data
EXPOSE 8080
ENTRYPOINT ["java", "-XX:MaxRAMPercentage=50", "-XX:+UseParallelGC", "-XX:+ExitOnOutOfMemoryError", "-XX:-UsePerfData", \
    "-XX:SharedArchiveFile=/app/agwp-server.jsa", "-Dorg.sqlite.lib.path=/app", "-jar", "/app/agwp-server.jar"]
# Refused until you say how callers are protected: with --tls-cert and --tls-key, or --insecure-behind-proxy.
CMD ["serve", "--host", "0.0.0.0"]
