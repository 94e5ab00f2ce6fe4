# The tests take their oldest OVN from the packages of Debian 12. "make setup" installs everything else.
FROM docker.io/library/node:24-bookworm
COPY --from=docker.io/library/golang:1.26-bookworm /usr/local/go /usr/local/go
ENV PATH=/usr/local/go/bin:$PATH
