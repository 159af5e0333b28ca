# Required: an image built from server/deploy/Dockerfile, with its tag or digest.
image: ""
# Names of image pull Secrets.
imagePullSecrets: []

# An existing Secret with jdbc:postgresql://HOST/NAME?user=…&password=… under this key. See server/docs/postgresql.md.
database:
  secretName: agwp-db
  secretKey: AGWP_DB
  # The key in that Secret that holds the database's CA certificate, such as ca.crt. It is mounted as /db/ca.crt. End the URL with
  # &sslmode=verify-full&sslrootcert=/db/ca.crt, or an attacker on the network can obtain the password.
  caKey: ""

# Exactly one of the next two values is required.
# A Secret with tls.crt and a PKCS#8 tls.key (cert-manager: privateKey.encoding). Renewal needs no restart.
tlsSecretName: ""
# Serve plain HTTP. Anyone who can capture cluster traffic can read tokens.
insecureBehindProxy: false

replicas: 3
# How long a replica keeps serving after SIGTERM while traffic moves to the others. It then has 20 more seconds to stop.
drainSeconds: 10
# A separate port for probes, such as 8081. Recommended with thousands of workers. Images before 1.8.0 need 0.
healthPort: 0
# Additional options for serve, such as [--require-fencing, --retain-succeeded=30d].
extraArgs: []
# Additional container environment variables, such as OTEL_* for --otlp-endpoint.
extraEnv: []
# Volumes for options that name a file or directory. The rest of the container is read-only.
extraVolumes: []
extraVolumeMounts: []
# Also mount them in the first-token job, if extraEnv or the database URL names a file. They must exist before installation.
extraVolumesAtInstall: false

service:
  type: ClusterIP
  port: 8080

# The heap is half of the memory limit.
resources:
  requests:
    cpu: 500m
    memory: 1Gi
  limits:
    memory: 1Gi

podAnnotations: {}
nodeSelector: {}
tolerations: []
