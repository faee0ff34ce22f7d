# yaml-language-server: $schema=../../schemas/yaml/options.json
definitions:
  - &needs-appc-provider
    unless:
      - { option: image_providers, is: [appc, APPC] }
    why: it requires `appc` in `image_providers`
    sources:
      - "apache/mesos: src/slave/containerizer/mesos/provisioner/store.cpp (create)"
  - &needs-docker-containerizer
    unless: { option: containerizers, is: docker }
    why: it requires `docker` in `containerizers`
  - &docker-provider-enabled { option: image_providers, is: [docker, DOCKER] }
  - &needs-docker-provider
    unless: [*docker-provider-enabled]
    why: it requires `docker` in `image_providers`
    sources:
      - "apache/mesos: src/slave/containerizer/mesos/provisioner/store.cpp (create)"
  - &needs-docker-volume-isolator
    unless: { option: isolation, is: docker/volume }
    why: it requires `docker/volume` in `isolation`

options:
  - name: appc_simple_discovery_uri_prefix
    summary: URI prefix for discovering appc images
    type: string
    since: 0.28.0
    default:
      - { value: http:// }
    ineffective: [*needs-appc-provider]

  - name: appc_store_dir
    summary: Directory for appc images
    type: path
    since: 0.24.0
    default:
      - { value: /tmp/mesos/store/appc }
      - { since: 1.2.0, value: null, words: mesos/store/appc in the temporary directory }
    ineffective:
      - <<: *needs-appc-provider
        since: 0.25.0

  - name: default_container_image
    summary: Default image for tasks run by an external containerizer
    type: string
    until: 1.0.4
    ineffective:
      - since: 0.20.0
        unless: { option: containerizers, is: external }
        why: only the `external` containerizer uses it
        sources:
          - "apache/mesos@1.0.4: src/slave/containerizer/external_containerizer.cpp"

  - name: docker
    summary: Name or path of the Docker executable
    type: string
    executable: true
    since: 0.20.0
    default:
      - { value: docker }
    ineffective: [*needs-docker-containerizer]

  - name: docker_config
    summary: Docker registry credentials, in the format of Docker's config.json
    type: json
    since: 1.0.0
    sensitive: true
    ineffective:
      - unless:
          - { option: containerizers, is: docker }
          - *docker-provider-enabled
        why: it requires `docker` in `containerizers` or `image_providers`
        sources:
          - "apache/mesos: src/slave/containerizer/docker.cpp (create)"
          - "apache/mesos: src/slave/containerizer/mesos/provisioner/docker/store.cpp (create)"

  - name: docker_ignore_runtime
    summary: Ignore the command, environment and working directory specified in Docker images
    type: boolean
    since: 1.9.0
    default:
      - { value: false }
    ineffective:
      - unless: { option: isolation, is: docker/runtime }
        why: it requires `docker/runtime` in `isolation`

  - name: docker_kill_orphans
    summary: Kill orphaned Docker containers
    type: boolean
    since: 0.23.0
    default:
      - { value: true }
    ineffective: [*needs-docker-containerizer]

  - name: docker_local_archives_dir
    summary: Directory of image archives for the local puller
    type: path
    since: 0.26.0
    until: 0.26.2
    default:
      - { value: /tmp/mesos/images/docker }
    ineffective: [*needs-docker-provider]

  - name: docker_mesos_image
    summary: Docker image that the agent itself runs in, if it runs in a container
    type: string
    since: 0.23.0
    ineffective: [*needs-docker-containerizer]
    notes:
      - text: Executors of Docker tasks also run in this image, so it must contain the same Mesos version as the agent.
        sources:
          - "apache/mesos: src/slave/containerizer/docker.cpp (Container::create)"
    risky:
      - since: 1.0.0
        when: { like: mesos-(slave|agent)\b, stated: true }
        why: >-
          prevents Docker tasks from starting if the image has an entrypoint, as `mesosphere/mesos-slave` does: use
          `mesosphere/mesos`, and start the agent with `--entrypoint mesos-slave`
        sources:
          - "apache/mesos: src/slave/containerizer/docker.cpp (Container::create), src/docker/docker.cpp (Docker::run)"
  - name: docker_puller
    summary: Where to pull Docker images from
    type: string
    since: 0.26.0
    until: 0.26.2
    default:
      - { value: local }
    ineffective: [*needs-docker-provider]

  - name: docker_puller_timeout
    summary: Timeout for pulling a Docker image, in seconds
    type: string
    since: 0.26.0
    until: 0.27.3
    default:
      - { value: "60" }
    ineffective: [*needs-docker-provider]

  - name: docker_registry
    summary: Docker registry to pull images from
    type: string
    since: 0.26.0
    default:
      - { value: registry-1.docker.io }
      - { since: 0.27.0, value: https://registry-1.docker.io }
    ineffective:
      - unless: [*docker-provider-enabled]
        why: it requires `docker` in `image_providers`. The `docker` containerizer uses the registry in the image name
        sources:
          - "apache/mesos: src/slave/containerizer/mesos/provisioner/store.cpp (create)"
    risky:
      - since: 0.27.0
        when:
          - { unlike: ^(?:https?://|hdfs://|file://|/), means: is neither a URL nor an absolute path }
          - *docker-provider-enabled
        why: "prevents the agent from starting: the value must be a URL such as `https://registry.example.com`"
        sources:
          - "apache/mesos: src/slave/containerizer/mesos/provisioner/docker/registry_puller.cpp (create)"
  - name: docker_registry_port
    summary: Port of the Docker registry
    type: string
    since: 0.26.0
    until: 0.26.2
    default:
      - { value: "443" }
    ineffective: [*needs-docker-provider]

  - name: docker_remove_delay
    summary: Time to keep stopped Docker containers
    type: duration
    unit: mesos
    zero: deletes immediately
    since: 0.21.0
    default:
      - { value: 6hrs }
    ineffective: [*needs-docker-containerizer]

  - name: docker_sandbox_directory
    summary: Path of the sandbox inside containers
    type: path
    since: 0.20.0
    until: 0.23.1
    default:
      - { value: /mnt/mesos/sandbox }
    renamedTo: sandbox_directory
    outside:
      - text: check for tasks that use the old path instead of `$MESOS_SANDBOX`
        sources:
          - "apache/mesos@0.23.1: src/docker/docker.cpp (run)"

  - name: docker_socket
    summary: Path of the Docker daemon's socket
    type: path
    since: 0.23.0
    default:
      - { value: /var/run/docker.sock }
    ineffective:
      - <<: *needs-docker-containerizer
        sources:
          - "apache/mesos: src/slave/containerizer/docker.cpp (create)"
    types:
      - { since: 0.25.0, pattern: ^/, expects: a path such as /var/run/docker.sock }

  - name: docker_stop_timeout
    summary: Time Docker containers have to stop before they are killed
    type: duration
    unit: mesos
    zero: kills immediately
    since: 0.21.1
    default:
      - { value: 0ns }
    deprecated:
      since: 1.0.0
      note: use the kill policy of each task
    ineffective: [*needs-docker-containerizer]

  - name: docker_store_dir
    summary: Directory for Docker images
    type: path
    since: 0.26.0
    default:
      - { value: /tmp/mesos/store/docker }
      - { since: 1.2.0, value: null, words: mesos/store/docker in the temporary directory }
    ineffective: [*needs-docker-provider]

  - name: docker_volume_checkpoint_dir
    summary: Directory for checkpoints of mounted Docker volumes
    type: path
    since: 1.0.0
    default:
      - { value: /var/run/mesos/isolators/docker/volume }
    ineffective: [*needs-docker-volume-isolator]
    detours:
      - title: changing the checkpoint directory of Docker volumes
        problem: agents never unmount the Docker volumes of containers that are already running
        first: keep the old value, or allow the change so that the rollout drains and replaces the agents
        drains: true
        sources:
          - "apache/mesos: src/slave/containerizer/mesos/isolators/docker/volume/isolator.cpp (recover)"
  - name: docker_volume_chown
    summary: Change the owner of Docker volumes to the task's user
    type: boolean
    since: 1.9.0
    default:
      - { value: false }
    ineffective: [*needs-docker-volume-isolator]

  - name: fetcher_cache_dir
    summary: Directory of the fetcher cache
    type: path
    since: 0.23.0
    default:
      - { value: /tmp/mesos/fetch }
      - { since: 1.2.0, value: null, words: mesos/fetch in the temporary directory }
    emptied: { since: 1.4.0 }

  - name: fetcher_cache_size
    summary: Maximum size of the fetcher cache
    type: size
    unit: mesos
    zero: disables the cache
    since: 0.23.0
    default:
      - { value: 2GB }

  - name: fetcher_stall_timeout
    summary: Time after which a stalled download is aborted
    type: duration
    unit: mesos
    zero: disables the timeout
    since: 1.4.3
    absentIn: [1.5.0, 1.5.1]
    default:
      - { value: 1mins }
    notes:
      - text: The value is rounded down to whole seconds, and doesn't apply to HDFS.
        sources:
          - "apache/mesos: src/uri/fetchers/curl.cpp"

  - name: hadoop_home
    summary: Hadoop installation directory, for fetching files from HDFS
    type: path
    input: true
    default:
      - { value: "" }
      - { since: 1.7.0, value: null }
    notes:
      - text: Tasks that fetch from HDFS require `bin/hadoop` in this directory.
        sources:
          - "apache/mesos: src/slave/containerizer/fetcher.cpp (run)"

  - name: image_gc_config
    summary: Settings for garbage collection of unused images, as JSON
    type: json
    shape: image-gc-config
    since: 1.5.0
    ineffective:
      - unless: { option: image_providers }
        why: it requires `image_providers` and the `mesos` containerizer
        sources:
          - "apache/mesos: src/slave/slave.cpp (initialize)"

  - name: image_providers
    summary: Image formats that containers can use
    type: list
    values: [appc, docker, APPC, DOCKER]
    valueSummaries:
      appc: Provides images in the App Container format
      docker: Provides Docker images, without a Docker daemon
      APPC: Same as `appc`
      DOCKER: Same as `docker`
    unique: true
    since: 0.25.0
    renamedFrom: provisioners
    requires:
      - { option: isolation, since: 1.4.0, has: filesystem/linux }
      - { option: launcher, since: 1.4.0, has: linux }
      - option: isolation
        since: 0.28.0
        has: docker/runtime
        when: { is: [docker, DOCKER] }
    ineffective:
      - unless: { option: containerizers, is: mesos }
        why: only the `mesos` containerizer uses it
    risky:
      - when:
          - { is: [docker, DOCKER] }
          - { option: isolation }
        unless:
          - { option: executor_registration_timeout }
          - { option: containerizers, is: docker }
        why: >-
          gives each task only one minute to pull its image before the agent kills it: add
          `executor_registration_timeout = 5min`

  - name: image_provisioner_backend
    summary: Backend that builds container root filesystems from images
    type: string
    words:
      - { name: bind }
      - { name: copy }
      - { name: overlay, since: 0.28.0 }
      - { name: aufs, since: 1.0.0 }
    valueSummaries:
      bind: Mounts an image with a single layer read-only
      copy: Copies all layers for each container, which works everywhere but takes time and space
      overlay: Stacks the layers with OverlayFS
      aufs: Stacks the layers with AUFS
    since: 0.25.0
    default:
      - { value: copy }
      - { since: 1.2.0, value: null }
    ineffective:
      - unless: { option: image_providers }
        why: it requires `image_providers`
        sources:
          - "apache/mesos: src/slave/containerizer/mesos/provisioner/store.cpp (create)"
    notes:
      - text: With `bind`, images must have a single layer, which is read-only for containers.
        sources:
          - "apache/mesos: src/slave/containerizer/mesos/provisioner/backends/bind.cpp"
