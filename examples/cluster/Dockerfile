# The image for kubernetes.yaml. Build it from the root of the repository.
FROM rust:1.100-bookworm AS build
COPY . /source
RUN cargo install --locked --path /source/crates/dynamo-cli --root /usr/local

FROM debian:bookworm-slim
COPY --from=build /usr/local/bin/dynamo /usr/local/bin/
USER 65534
