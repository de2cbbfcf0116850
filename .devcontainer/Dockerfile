# Everything that bin/demo and ./mvnw verify need. docs/getting-started/container.md says how to use it.

# Debian 12 has the JDK 17 and the MariaDB 10.11 of docs/compatibility.md.
FROM debian:bookworm AS tools

# The servers are not in the image, because the tests download them, without root.
RUN apt-get update \
    && DEBIAN_FRONTEND=noninteractive apt-get install --yes --no-install-recommends \
        ca-certificates curl git jq less npm openjdk-17-jdk-headless openssh-client postgresql-client procps tini unzip \
    && rm -rf /var/lib/apt/lists/*

COPY --from=mambaorg/micromamba:2.9.0 /bin/micromamba /usr/local/bin/micromamba

# The newest Elasticsearch and OpenSearch need a newer JDK than Debian 12 has.
RUN micromamba create --yes --quiet --root-prefix /tmp/mamba --prefix /opt/jdk-25 \
        --override-channels --channel conda-forge openjdk=25 \
    && rm -rf /tmp/mamba /root/.cache
ENV ES_JAVA_HOME=/opt/jdk-25/lib/jvm LANG=C.UTF-8

RUN useradd --create-home --uid 1000 --shell /bin/bash developer
USER developer
# A volume that is mounted on one of these folders gets the folder's owner. Docker would create them for root.
RUN mkdir /home/developer/.m2 /home/developer/effectively-once

# The image for "docker run" has a copy of the checkout. A mounted checkout would bring the host's owners, file system
# and target folders with it.
FROM tools
WORKDIR /home/developer/effectively-once
COPY --chown=developer:developer . .
# The demo kills servers. Without an init process their children would remain as zombies.
ENTRYPOINT ["tini", "-g", "--"]
CMD ["bash"]
