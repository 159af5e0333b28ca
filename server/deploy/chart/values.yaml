# false renders nothing. A parent chart can use this value as the dependency's condition.
enabled: true

# Required: an image built from server/deploy/Dockerfile. Either NAME:TAG, or a map of registry, repository, tag, digest and pullPolicy.
image:
# Image pull Secrets, each as NAME or {name: NAME}.
imagePullSecrets: []

# Replaces "agwp" in resource names and selectors. Selectors are immutable, so set it before installation.
nameOverride: ""
# Replaces the whole name of the resources.
fullnameOverride: ""
# Labels for all resources and pods.
commonLabels: {}

# An existing Secret with jdbc:postgresql://HOST/NAME?user=…&password=… under this key. See server/docs/postgresql.md.
database:
  secretName: agwp-db
  secretKey: AGWP_DB
  # The key in that Secret that holds the database's CA certificate, such as ca.crt. It is mounted as /db/ca.crt. End the URL with
  # &sslrootcert=/db/ca.crt. Otherwise the certificate must come from a public CA, or the URL must set sslmode.
  caKey: ""

# Exactly one of the next two values is required.
# A Secret with tls.crt and tls.key. Renewal needs no restart.
tlsSecretName: ""
# Serve plain HTTP. Anyone who can capture cluster traffic can read tokens.
insecureBehindProxy: false

replicas: 3
# The image that the servers already run, as REGISTRY/NAME:TAG. While image is the same, pods are replaced one at a time. Otherwise all old pods stop
# before a new one starts, because different releases must not share a database.
rollingUpdateImage: ""
# true makes helm upgrade run agwp-server migrate in a Job first. The upgrade fails, and changes nothing, if the schema needs a migration while old
# servers are running. With false, the first new server migrates the schema, and has ten minutes to do so.
migrate: false
# How long a replica keeps serving after SIGTERM while traffic moves to the others. It then has 20 more seconds to stop.
drainSeconds: 10
# A separate port for probes, such as 8081. Recommended with thousands of workers.
healthPort: 0
# Additional options for serve, such as [--require-fencing, --retain-succeeded=30d].
extraArgs: []
# Additional container environment variables, such as OTEL_* for --otlp-endpoint.
extraEnv: []
extraEnvFrom: []
# Volumes for options that name a file or directory. The rest of the container is read-only.
extraVolumes: []
extraVolumeMounts: []
# Also mount them in the first-token job, if extraEnv or the database URL names a file. They must exist before installation.
extraVolumesAtInstall: false
# Sidecars and init containers of the server pods.
extraContainers: []
extraInitContainers: []

firstToken:
  # true runs the first-token Job as a pre-install hook, before any resource of the release exists. false installs the Job with the other
  # resources, and gives it the chart's service account, extraInitContainers and extraVolumes.
  hook: true

serviceAccount:
  create: false
  # Default: the name of the resources if create is true, or else the namespace's default account.
  name: ""
  annotations: {}
  labels: {}
  # Mount a token for the Kubernetes API. The server does not need one.
  automount: false

service:
  type: ClusterIP
  port: 8080
  annotations: {}
  labels: {}
  # Also accepted: nodePort, externalTrafficPolicy, loadBalancerClass and loadBalancerSourceRanges.

# The controller must allow long polls. See server/docs/kubernetes.md.
ingress:
  enabled: false
  className: ""
  annotations: {}
  labels: {}
  # Such as [{host: agwp.example, paths: [{path: /, pathType: Prefix}]}]. These paths are the default.
  hosts: []
  # Such as [{secretName: agwp-example-tls, hosts: [agwp.example]}].
  tls: []

podDisruptionBudget:
  enabled: true
  maxUnavailable: 1

# The heap is half of the memory limit.
resources:
  requests:
    cpu: 500m
    memory: 1Gi
  limits:
    memory: 1Gi

podAnnotations: {}
podLabels: {}
nodeSelector: {}
tolerations: []
affinity: {}
priorityClassName: ""
# Default: spread the replicas over nodes where possible.
topologySpreadConstraints: []

# The defaults meet the Pod Security Standard "restricted". Your values are merged with them; null removes a field.
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 65532
  runAsGroup: 65532
  fsGroup: 65532
  seccompProfile:
    type: RuntimeDefault
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities:
    drop: [ALL]

# A Deployment of ag-worker. Workers inherit only commonLabels and imagePullSecrets from the values above.
worker:
  enabled: false
  # Required: an image with ag-worker on its PATH, Java and your command's tools. A string or a map, as for `image`.
  image:
  # Required: the queues to claim from, such as [ci].
  queues: []
  # Exactly one of the next two values is required.
  # The program to run for each job and its arguments, such as [make, test].
  command: []
  # Run the `run` checks of a gate. The image needs bash, git and bubblewrap. Checks with `network: true` also need passt, iproute2
  # and /dev/net/tun, or --share-network in extraArgs (see server/docs/kubernetes.md).
  runChecks: false
  # With runChecks: bubblewrap, whose pod settings exceed the Pod Security Standard "baseline" (see server/docs/kubernetes.md), or none, which
  # lets checks read the token and the signing key.
  sandbox: bubblewrap
  # The URL of the git repository whose commits the jobs name. Required with runChecks.
  checkout: ""
  # Ignored with autoscaling.
  replicas: 1
  # Scales the pods with the demand of their queues. Needs KEDA 2.12. See server/docs/kubernetes.md.
  autoscaling:
    enabled: false
    minReplicas: 0
    maxReplicas: 10
    # How often KEDA checks whether to start the first pod or stop the last one.
    pollingSeconds: 15
    # How long the demand must be 0 before KEDA scales to zero.
    cooldownSeconds: 300
    # The behavior field of the HorizontalPodAutoscaler, such as {scaleDown: {stabilizationWindowSeconds: 600}}.
    behavior: {}
    # An existing Secret with a token that has the scope read. The token must not end with a newline.
    token:
      secretName: agwp-autoscaler
      secretKey: token
  # Jobs that each pod runs concurrently.
  concurrency: 1
  # --drain and --kill-grace. The pod's terminationGracePeriodSeconds is their sum plus 30.
  drainSeconds: 60
  killGraceSeconds: 2
  # Default: this chart's Service, as NAME.NAMESPACE.svc. With TLS, the server's certificate must have the host name.
  server: ""
  # An existing Secret with a token that has the scope work. With an empty secretName, pass --token-file in extraArgs.
  token:
    secretName: agwp-worker
    secretKey: token
  # An existing Secret with the CA of the server's certificate. Default: the CAs that Java trusts.
  ca:
    secretName: ""
    secretKey: ca.crt
  # An existing Secret with the private key that signs attestations. Default: unsigned.
  signingKey:
    secretName: ""
    secretKey: key.pem
  # Additional options for ag-worker, such as [--cache=/cache/m2, --env=HTTPS_PROXY] or ["--retry-exit-codes=69,111"].
  extraArgs: []

  # The remaining values have the same form as the server's.
  resources: {}
  imagePullSecrets: []
  extraEnv: []
  extraEnvFrom: []
  extraVolumes: []
  extraVolumeMounts: []
  extraContainers: []
  extraInitContainers: []
  serviceAccount:
    create: false
    name: ""
    annotations: {}
    labels: {}
    automount: false
  podAnnotations: {}
  podLabels: {}
  nodeSelector: {}
  tolerations: []
  affinity: {}
  priorityClassName: ""
  topologySpreadConstraints: []
  podSecurityContext:
    runAsNonRoot: true
    runAsUser: 65532
    runAsGroup: 65532
    fsGroup: 65532
    seccompProfile:
      type: RuntimeDefault
  securityContext:
    allowPrivilegeEscalation: false
    capabilities:
      drop: [ALL]
