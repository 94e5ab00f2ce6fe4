# The same content as `make image`, for those who have Docker: docker build -f operator/install/Dockerfile -t subnetes:0.2.0 .
FROM node:24-bookworm AS build
COPY --from=golang:1.26-bookworm /usr/local/go /usr/local/go
ENV PATH=$PATH:/usr/local/go/bin
WORKDIR /src
COPY package.json package-lock.json ./
RUN npm ci --no-audit --no-fund
COPY . .
RUN node --import tsx tools/build.ts

# The controller's ovn-trace, with its own libraries and loader.
FROM debian:trixie-slim AS ovn
RUN apt-get update && apt-get install -y --no-install-recommends ovn-common \
 && for file in /usr/bin/ovn-trace $(ldd /usr/bin/ovn-trace | grep -o '/[^ ]*'); do \
      install -D "$(realpath "$file")" "/ovn/usr/${file#/usr/}"; \
    done

# The same for flows of a newer OVN.
FROM debian:sid-slim AS ovn-newest
RUN apt-get update && apt-get install -y --no-install-recommends ovn-common \
 && for file in /usr/bin/ovn-trace $(ldd /usr/bin/ovn-trace | grep -o '/[^ ]*'); do \
      install -D "$(realpath "$file")" "/ovn/usr/${file#/usr/}"; \
    done

# For nodes whose own nft is newer than the agent's.
FROM debian:trixie-slim AS nft
RUN apt-get update && apt-get install -y --no-install-recommends nftables \
 && for file in /usr/sbin/nft $(ldd /usr/sbin/nft | grep -o '/[^ ]*'); do \
      install -D "$(realpath "$file")" "/nft/usr/${file#/usr/}"; \
    done

FROM node:24-bookworm-slim
RUN apt-get update \
 && apt-get install -y --no-install-recommends iproute2 iputils-ping conntrack nftables iptables ipvsadm ethtool procps util-linux mount tcpdump \
 && rm -rf /var/lib/apt/lists/*
COPY --from=build /src/dist/*.js /src/dist/*.js.map /src/dist/cni /usr/lib/subnetes/
COPY --from=nft /nft /usr/lib/subnetes/nft
COPY --from=ovn /ovn /usr/lib/subnetes/ovn
COPY --from=ovn-newest /ovn /usr/lib/subnetes/ovn-newest
