# Required: the image that you built of server/deploy/Dockerfile, with its tag or digest.
image: ""
# Names of the Secrets with which it is pulled.
imagePullSecrets: []

# A Secret of yours with jdbc:postgresql://HOST/NAME?user=…&password=… under this key. Each replica takes about 10 connections.
database:
  secretName: agwp-db
  secretKey: AGWP_DB
  # The key of that Secret with the authority of the database's certificate, such as ca.crt. It is then the file /db/ca.crt: end the URL with
  # &sslmode=verify-full&sslrootcert=/db/ca.crt, or whoever is on the way to the database can ask for its password.
  caKey: ""

# One of these two is required.
# A Secret with tls.crt and tls.key, the key as PKCS#8 (cert-manager: privateKey.encoding). A renewed one is used without a restart.
tlsSecretName: ""
# Plain HTTP in the cluster: whoever can listen on its network can read tokens.
insecureBehindProxy: false

replicas: 3
# For so long after it is told to stop a replica still answers, while calls are led to the others. The grace period follows it.
drainSeconds: 10
# Such as 8081, with thousands of workers: probes then have a port of their own and wait behind none of them. An image before 1.8.0 needs 0.
healthPort: 0
# More options of serve, such as [--require-fencing, --retain-succeeded=30d].
extraArgs: []
# More variables, as a container has them, such as the OTEL_* of --otlp-endpoint.
extraEnv: []
# For options that name a file or folder: nothing else in the container can be written.
extraVolumes: []
extraVolumeMounts: []
# Gives them to the job that makes the first token too, where extraEnv or the URL of the database names a file. They must be there before the install.
extraVolumesAtInstall: false

service:
  type: ClusterIP
  port: 8080

# Half of the memory limit is the heap.
resources:
  requests:
    cpu: 500m
    memory: 1Gi
  limits:
    memory: 1Gi

podAnnotations: {}
nodeSelector: {}
tolerations: []
