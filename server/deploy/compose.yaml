# One server on PostgreSQL, for callers on this machine. How to start it: ../docs/deployment.md
name: agwp

x-agwp: &agwp
  build:
    context: ../dist/target/agwp/lib
    dockerfile: ../../../../deploy/Dockerfile
  environment:
    # No TLS, because the database is reachable only on this project's private network.
    AGWP_DB: jdbc:postgresql://postgres/agwp?sslmode=disable&user=agwp&password=${AGWP_DB_PASSWORD:?set an alphanumeric password in .env}
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  mem_limit: 1g

services:
  agwp:
    <<: *agwp
    # Plain HTTP, so the port is published on loopback only. For other machines put a proxy with TLS before it.
    command: [serve, --host, 0.0.0.0, --insecure-behind-proxy]
    ports: ["127.0.0.1:8080:8080"]
    # Requests in flight get 10 seconds.
    stop_grace_period: 20s
    restart: unless-stopped
    depends_on:
      first-token:
        condition: service_completed_successfully

  # A server that others reach starts only once there has been a token. This one is over in a second, so that no log holds a credential.
  first-token:
    <<: *agwp
    command: [token, create, --principal, first-token, --scope, read, --expires, 1s]
    depends_on:
      postgres:
        condition: service_healthy

  postgres:
    image: docker.io/library/postgres:17.6
    environment:
      POSTGRES_USER: agwp
      POSTGRES_PASSWORD: ${AGWP_DB_PASSWORD:?set an alphanumeric password in .env beside compose.yaml}
    volumes: ["postgres:/var/lib/postgresql/data"]
    healthcheck:
      # Over TCP: on its socket it answers while it still makes the database.
      test: [CMD, pg_isready, --host, 127.0.0.1, --username, agwp]
      interval: 2s
      retries: 60
    restart: unless-stopped

volumes:
  postgres:
