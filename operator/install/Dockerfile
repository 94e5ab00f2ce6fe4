# The images for those who have Docker, also on a Mac. The code of "make image" fills them, so they have the same files.
#   docker build -f operator/install/Dockerfile --target subnetes -t subnetes:VERSION .
#   docker build -f operator/install/Dockerfile --target subnetes-ovn -t subnetes-ovn:VERSION .
#   docker build -f operator/install/Dockerfile --target subnetes-bgp -t subnetes-bgp:VERSION .
#   docker build -f operator/install/Dockerfile --target subnetes-dpdk -t subnetes-dpdk:VERSION .
# No program of the target runs, so --platform needs no emulator.
FROM --platform=$BUILDPLATFORM golang:1.26-trixie AS go

FROM --platform=$BUILDPLATFORM node:24-trixie AS build
COPY --from=go /usr/local/go /usr/local/go
ENV PATH=/usr/local/go/bin:$PATH
WORKDIR /src
COPY package.json package-lock.json .npmrc ./
COPY tools/prepare.js tools/
RUN npm ci
COPY . .
RUN node --import tsx tools/build.ts

FROM build AS subnetes-ovn-files
ARG TARGETARCH
RUN --mount=type=cache,target=/root/.cache,sharing=locked node --import tsx tools/image-folder.ts subnetes-ovn $TARGETARCH /image

FROM scratch AS subnetes-ovn
COPY --from=subnetes-ovn-files /image /
ENV PATH=/usr/sbin:/usr/bin:/sbin:/bin

FROM build AS subnetes-bgp-files
ARG TARGETARCH
RUN --mount=type=cache,target=/root/.cache,sharing=locked node --import tsx tools/image-folder.ts subnetes-bgp $TARGETARCH /image

FROM scratch AS subnetes-bgp
COPY --from=subnetes-bgp-files /image /
ENV PATH=/usr/sbin:/usr/bin:/sbin:/bin

FROM build AS subnetes-dpdk-files
ARG TARGETARCH
RUN --mount=type=cache,target=/root/.cache,sharing=locked node --import tsx tools/image-folder.ts subnetes-dpdk $TARGETARCH /image

FROM scratch AS subnetes-dpdk
COPY --from=subnetes-dpdk-files /image /
ENV PATH=/usr/sbin:/usr/bin:/sbin:/bin

FROM build AS subnetes-files
ARG TARGETARCH
RUN --mount=type=cache,target=/root/.cache,sharing=locked node --import tsx tools/image-folder.ts subnetes $TARGETARCH /image

FROM scratch AS subnetes
COPY --from=subnetes-files /image /
ENV PATH=/usr/sbin:/usr/bin:/sbin:/bin
