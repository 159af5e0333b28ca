"""The worker runtime. It calls the client, which knows nothing of it."""
