# An image with mqsim in its PATH: docker build -f deploy/Dockerfile -t mqsim .
# It runs as user 10001. To write to a directory of the host, run it as yourself:
#
#   docker run --rm --user "$(id -u):$(id -g)" -v "$PWD:/data" -w /data mqsim run failover -o report.txt
FROM golang:1.27 AS build
WORKDIR /src
COPY . .
RUN CGO_ENABLED=0 go build -trimpath -o /mqsim ./cmd/mqsim

FROM busybox:stable
COPY --from=build /mqsim /usr/local/bin/mqsim
# "mqsim fault" finds a served cluster through a file in the home directory.
RUN addgroup -g 10001 mqsim && adduser -D -u 10001 -G mqsim mqsim
USER 10001:10001
WORKDIR /home/mqsim
ENTRYPOINT ["mqsim"]
