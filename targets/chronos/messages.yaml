# yaml-language-server: $schema=../schemas/yaml/messages.json
messages:
  - text: "[scallop] Error: Unknown option '…'"
    cause: this version does not support the option, or an environment variable was mistaken for an option
    codes: [option-unknown, option-too-new, option-removed, environment-reserved]
    help: Remove or correct the option, or set the role's `version` to the installed one

  - text: "Bad arguments for option '…': …"
    cause: >-
      the option's value is missing or has the wrong type, the option is set twice, or a flag such as `disable_http` has
      a value
    codes: [wrong-type, empty-value, duplicate-setting, environment-reserved]
    prevented: mesosc writes each option only once, and flags without a value

  - text: The HTTP credentials must be specified in the form of 'user:password'.
    since: 2.3.2
    cause: "`http_credentials` has no colon, or an empty user or password, so Chronos leaves its API open to everyone"
    codes: [framework-insecure]

  - text: Mesos JAR version … is not backwards compatible with Mesos native library version …
    cause: libmesos up to 0.28.2 is incompatible with the Java library of Mesos 1.0
    codes: [framework-incompatible]
    since: 2.5.0

  - text: Master refused authentication
    cause: the principal or the secret is not in the masters' credentials
    codes: [credentials-mismatch]

  - text: http_credentials '…' must contain a ':' to separate user and password.
    until: 2.1.0
    cause: "`http_credentials` has no colon"
    codes: [wrong-type]

  - text: "Excess arguments provided: '…'"
    since: 3.0.0
    cause: >-
      a command-line argument belongs to no option: a flag such as `disable_http` has a value, or a value with spaces
      isn't quoted
    prevented: mesosc quotes values, and writes flags without one

  - text: "Failed to parse the trailing argument list: '…'"
    until: 2.5.1
    cause: >-
      a command-line argument belongs to no option: a flag such as `disable_http` has a value, or a value with spaces
      isn't quoted
    prevented: mesosc quotes values, and writes flags without one

  - text: Error, zookeeper servers must be provided in the form host1:port2,host2:port2
    cause: a server in `zk_hosts` has no port
    codes: [zk-malformed]

  - text: Error trying to talk to zookeeper. Exiting.
    exitsAfter: outage
    cause: Chronos can't read its leader from ZooKeeper, and exits
    help: Make sure that the ensemble is running, and that this host can reach its client ports

  - text: Listener (org.apache.mesos.chronos.scheduler.jobs.JobScheduler…) threw an exception
    cause: Chronos was elected, but hasn't registered with Mesos, usually because ZooKeeper didn't answer within two seconds
    help: It runs no jobs, and doesn't try again. Run `mesosc restart chronos`

  - text: Loading tasks or jobs failed. Exiting.
    since: 2.3.2
    cause: Chronos was elected but can't read its jobs from ZooKeeper, or can't run them
    general: true
    help: The exception below gives the reason

  - text: "Chronos has exited because of an unexpected error: …"
    since: 2.4.0
    cause: Chronos couldn't start
    general: true
    help: The end of the message gives the reason, and the exception below has details

  - text: "MesosSchedulerDriver start resulted in status: …. Committing suicide!"
    since: 2.3.2
    cause: libmesos can't start, for example because `master` is malformed
    general: true
    help: The preceding lines give the reason

  - text: Error reading authentication secret from file […]
    since: 2.3.3
    cause: the file in `mesos_authentication_secret_file` doesn't exist, or Chronos's user can't read it
    general: true
    help: The exception below gives the reason

  - text: … is invalid or not readable!
    cause: the keystore in `ssl_keystore_path` doesn't exist, or Chronos's user can't read it
    help: Copy the file to the host, and make that user its owner

  - text: "Invalid configuration: Neither HTTP nor HTTPS support has been configured."
    since: 2.5.0
    cause: "`disable_http` is set, but `ssl_keystore_path` or `ssl_keystore_password` is missing"
    codes: [option-required]

  - text: Failed to start HTTP service
    since: 2.3.2
    cause: the web interface can't start, because its port is already in use or its keystore can't be opened
    codes: [port-clash]
    general: true
    help: The exception below gives the reason

  - text: "Failed to start all services. Services by state: …"
    since: 2.5.0
    cause: Chronos couldn't start, usually because its HTTP port is already in use
    codes: [port-clash]
    general: true
    help: The exception below gives the reason

  - text: Framework has been removed
    cause: Chronos was disconnected for longer than its failover timeout, or was torn down, so the masters reject its ID
    help: >-
      Its tasks are lost, but its jobs are not. Back up ZooKeeper (see `mesosc explain backup`), delete
      `state/frameworkId` under `zk_path` in ZooKeeper, and start Chronos

  - text: Completed framework attempted to re-register
    cause: Chronos was disconnected for longer than its failover timeout, or was torn down, so the masters reject its ID
    help: >-
      Its tasks are lost, but its jobs are not. Back up ZooKeeper (see `mesosc explain backup`), delete
      `state/frameworkId` under `zk_path` in ZooKeeper, and start Chronos

  - text: "Failed to create a master detector for '…': …"
    cause: "`master` is malformed"
    codes: [zk-malformed]
    prevented: mesosc sets `master` to the masters' ZooKeeper URL
    help: Correct the value. A ZooKeeper URL has the form `zk://m1:2181,m2:2181/mesos`

  - text: Framework failed over
    cause: another instance of Chronos has registered with the same framework ID
    codes: [upgrade-unsafe]
    help: >-
      Harmless after a leader change. If this recurs, there are two leaders, for example because versions before and
      since 2.3.2 are running side by side

  - text: Failed to load native Mesos library from …
    cause: Java can't find or load libmesos
    help: >-
      Install the `mesos` package on this host. If libmesos is elsewhere, set `MESOS_NATIVE_JAVA_LIBRARY` to its path

  - text: "UnknownHostException: …: Name or service not known"
    cause: >-
      the name in the message can't be resolved: it's a server in `zk_hosts`, or the node itself, whose name Chronos
      looks up if `hostname` isn't set
    help: Correct the name, or add it to DNS or `/etc/hosts`

  - text: "BindException: Address already in use"
    cause: the HTTP or HTTPS port is already in use on this host
    codes: [port-clash]
    help: Find the process that uses the port with `ss -ltnp`, and stop it, or change the port in the cluster file

  - text: Keystore was tampered with, or password was incorrect
    cause: "`ssl_keystore_password` isn't the password of the keystore in `ssl_keystore_path`"
    help: To test the password, run `keytool -list -keystore FILE`

  - text: "UnsatisfiedLinkError: no mesos in java.library.path"
    cause: Java can't find libmesos on this host
    help: Install the `mesos` package. If libmesos is elsewhere, set `MESOS_NATIVE_JAVA_LIBRARY` to its path

  - text: "Error: Could not create the Java Virtual Machine."
    cause: Java rejects an option in `JAVA_OPTS`
    general: true
    help: The preceding line names the option

  - text: Unrecognized VM option '…'
    cause: this version of Java doesn't recognize an option in `JAVA_OPTS`
    help: >-
      Remove the option from `JAVA_OPTS`, or from `options` in mesosc's `jvm`. Java 17 no longer supports
      `UseConcMarkSweepGC`, `PrintGCDateStamps` or `MaxPermSize`

  - text: "Unrecognized option: …"
    cause: "`JAVA_OPTS` has an option that Java doesn't recognize"
    help: Remove the option. Chronos's own options don't belong in `JAVA_OPTS`

  - text: "Invalid maximum heap size: …"
    cause: the heap size of the JVM isn't a number with a unit such as `m`
    help: Use a value such as `-Xmx512m`

  - text: "Invalid initial heap size: …"
    cause: the initial heap size of the JVM isn't a number with a unit such as `m`
    help: Use a value such as `-Xms512m`

  - text: Initial heap size set to a larger value than the maximum heap size
    cause: "`-Xms` in `JAVA_OPTS` is larger than `-Xmx`"
    help: Lower `-Xms`, or remove it

  - text: Could not reserve enough space for … object heap
    cause: the JVM's heap is larger than the memory available on the host or in the container
    help: Lower `heap` in mesosc's `jvm`, or `-Xmx`

  - text: Multiple garbage collectors selected
    cause: the JVM options select more than one garbage collector
    help: Keep one of the options that end in `GC`

  - text: Conflicting collector combinations in option list
    cause: the JVM options select more than one garbage collector
    help: Keep one of the options that end in `GC`

  - text: "Error: Could not find or load main class …"
    cause: >-
      Java treats an argument without a leading hyphen in `JAVA_OPTS` as the main class, or Chronos's jar is missing
    help: If the message names an argument from `JAVA_OPTS`, correct that argument. Otherwise, reinstall Chronos

  - text: "Error: Exception thrown by the agent : java.rmi.server.ExportException: Port already in use: …"
    cause: the JMX port is already in use on this host
    codes: [port-clash]
    help: Set a unique `com.sun.management.jmxremote.port` for each service

  - text: "UnsupportedClassVersionError: org/apache/mesos/chronos/… : Unsupported major.minor version …"
    since: 2.3.2
    cause: Java is too old for this version of Chronos
    codes: [java-unsupported]
    help: Install Java 8, and set `jvm { home = … }` to its directory

  - text: >-
      InaccessibleObjectException: Unable to make protected final java.lang.Class java.lang.ClassLoader.defineClass…
    cause: Chronos doesn't run on Java versions newer than 8
    codes: [java-unsupported]
    help: >-
      Install Java 8, and set `jvm { home = … }` to its directory. With `--add-opens`, Chronos exits later, because JAXB
      is missing

  - text: "ClassNotFoundException: javax.xml.bind.…"
    cause: Chronos requires JAXB, which Java 9 and newer don't provide
    codes: [java-unsupported]
    help: Install Java 8, and set `jvm { home = … }` to its directory

  - text: "NoClassDefFoundError: javax/xml/bind/…"
    cause: Chronos requires JAXB, which Java 9 and newer don't provide
    codes: [java-unsupported]
    help: Install Java 8, and set `jvm { home = … }` to its directory

  - text: Cannot recover key
    cause: the key in the keystore has a different password from the keystore
    help: "Use the same password for both: `keytool -keypasswd -keystore FILE -alias NAME`"

  - text: "UnsatisfiedLinkError: org.apache.mesos.…"
    cause: >-
      libmesos on this host lacks a function that Chronos calls: it is a different version from the one that Chronos
      requires, or was built without Java support
    help: >-
      Install the same version of the `mesos` package as on the masters, and check that `MESOS_NATIVE_JAVA_LIBRARY`
      doesn't point to an older library

  - text: "OutOfMemoryError: Java heap space"
    cause: the service needs more memory than the maximum heap size of its JVM
    help: Increase the heap with `jvm { heap = … }`, but keep it below the host's memory

  - text: "SocketException: Permission denied"
    cause: a port is below 1024, and the service doesn't run as root
    codes: [port-privileged]

  - text: "BindException: Permission denied"
    cause: a port is below 1024, and the service doesn't run as root
    codes: [port-privileged]

  - text: "UnsatisfiedLinkError: …: cannot open shared object file"
    cause: a library that libmesos needs isn't installed, or `MESOS_NATIVE_JAVA_LIBRARY` names a missing file
    help: List the missing libraries with `ldd` on libmesos.so, and install their packages

  - text: java.lang.OutOfMemoryError
    cause: the JVM has run out of memory
    help: Raise the heap size with `jvm { heap = … }`, but keep it below the host's memory

  - text: java.lang.OutOfMemoryError thrown from the UncaughtExceptionHandler
    cause: the JVM has run out of memory
    help: Raise the heap size with `jvm { heap = … }`, but keep it below the host's memory

  - text: "java.lang.OutOfMemoryError: GC overhead limit exceeded"
    cause: the heap is so full that the JVM does little but collect garbage
    help: Raise the heap size with `jvm { heap = … }`, but keep it below the host's memory

  - text: "java.lang.OutOfMemoryError: Requested array size exceeds VM limit"
    cause: the process tried to allocate an array of about 2 GB, which a larger `jvm { heap }` doesn't allow either
    help: Find the oversized request or response in the stack trace, and make it smaller

  - text: "java.lang.OutOfMemoryError: Direct buffer memory"
    cause: network buffers have reached their limit, which by default equals the heap size
    help: >-
      Raise the heap size with `jvm { heap = … }`, but keep it below the host's memory, or raise
      `-XX:MaxDirectMemorySize` if `jvm { options }` sets it

  - text: "java.lang.OutOfMemoryError: Cannot reserve … bytes of direct buffer memory"
    cause: network buffers have reached their limit, which by default equals the heap size
    help: >-
      Raise the heap size with `jvm { heap = … }`, but keep it below the host's memory, or raise
      `-XX:MaxDirectMemorySize` if `jvm { options }` sets it

  - text: "java.lang.OutOfMemoryError: Metaspace"
    cause: the memory for classes, which is separate from `jvm { heap }`, is full
    help: Raise or remove `-XX:MaxMetaspaceSize` in `jvm { options }`

  - text: "java.lang.OutOfMemoryError: Compressed class space"
    cause: the memory for classes, which is separate from `jvm { heap }`, is full
    help: Raise or remove `-XX:CompressedClassSpaceSize` in `jvm { options }`

  - text: "java.lang.OutOfMemoryError: PermGen space"
    cause: the memory for classes, which is separate from `jvm { heap }`, is full
    help: Raise or remove `-XX:MaxPermSize` in `jvm { options }`

  - text: "java.lang.OutOfMemoryError: unable to create … native thread"
    cause: the service has reached its limit of threads, or the host has no memory left outside the heap
    help: Raise `TasksMax` and `LimitNPROC` in `service`. If the host is short of memory, lower `jvm { heap }`

  - text: os::commit_memory(…) failed; error=…
    cause: the host or container has no memory left for the JVM
    help: Lower `jvm { heap }`, or give the host more memory

  - text: "java.lang.UnsupportedClassVersionError: org/apache/mesos/chronos/…"
    cause: the installed Java is older than this version of the service requires
    help: Install a newer Java, or set `jvm { home = … }` to one. `mesosc preflight` shows the required version

  - text: No space left on device
    cause: a disk that the service writes to is full
    help: Free some space, or inodes (`df -h`, `df -i`), and start the service if it is down. Don't delete its data

  - text: "java.io.IOException: No space left on device"
    cause: a disk that the service writes to is full
    help: Free some space, or inodes (`df -h`, `df -i`), and start the service if it is down. Don't delete its data

  - text: "java.io.FileNotFoundException: … (No space left on device)"
    cause: a disk that the service writes to is full
    help: Free some space, or inodes (`df -h`, `df -i`), and start the service if it is down. Don't delete its data

  - text: "java.nio.file.FileSystemException: …: No space left on device"
    cause: a disk that the service writes to is full
    help: Free some space, or inodes (`df -h`, `df -i`), and start the service if it is down. Don't delete its data

  - text: Read-only file system
    cause: a file system that the service writes to is read-only, usually because the kernel has found disk errors
    help: >-
      Check `dmesg` and `findmnt`, repair and remount the file system, and start the service. If it is writable, add the
      path to `ReadWritePaths` in `service`

  - text: "java.io.IOException: Read-only file system"
    cause: a file system that the service writes to is read-only, usually because the kernel has found disk errors
    help: >-
      Check `dmesg` and `findmnt`, repair and remount the file system, and start the service. If it is writable, add the
      path to `ReadWritePaths` in `service`

  - text: "java.io.FileNotFoundException: … (Read-only file system)"
    cause: a file system that the service writes to is read-only, usually because the kernel has found disk errors
    help: >-
      Check `dmesg` and `findmnt`, repair and remount the file system, and start the service. If it is writable, add the
      path to `ReadWritePaths` in `service`

  - text: "java.nio.file.FileSystemException: …: Read-only file system"
    cause: a file system that the service writes to is read-only, usually because the kernel has found disk errors
    help: >-
      Check `dmesg` and `findmnt`, repair and remount the file system, and start the service. If it is writable, add the
      path to `ReadWritePaths` in `service`

  - text: Too many open files
    cause: the service has reached its limit of open files, which includes its connections
    help: >-
      Raise `service { open_files = … }`. If the number keeps growing, find the client that leaks connections with `ss
      -tnp`

  - text: "java.io.IOException: Too many open files"
    cause: the service has reached its limit of open files, which includes its connections
    help: >-
      Raise `service { open_files = … }`. If the number keeps growing, find the client that leaks connections with `ss
      -tnp`

  - text: "java.io.FileNotFoundException: … (Too many open files)"
    cause: the service has reached its limit of open files, which includes its connections
    help: >-
      Raise `service { open_files = … }`. If the number keeps growing, find the client that leaks connections with `ss
      -tnp`

  - text: "java.nio.file.FileSystemException: …: Too many open files"
    cause: the service has reached its limit of open files, which includes its connections
    help: >-
      Raise `service { open_files = … }`. If the number keeps growing, find the client that leaks connections with `ss
      -tnp`

  - text: "java.net.SocketException: Too many open files"
    cause: the service has reached its limit of open files, which includes its connections
    help: >-
      Raise `service { open_files = … }`. If the number keeps growing, find the client that leaks connections with `ss
      -tnp`

  - text: "java.io.IOException: Input/output error"
    cause: a disk has failed a read or a write
    help: Check `dmesg` for the device, and repair or replace the disk

  - text: "java.io.IOException: Disk quota exceeded"
    cause: the service's user has reached its quota on a file system
    help: Free some space or raise the quota, and start the service if it is down

  - text: "java.security.cert.CertificateExpiredException: NotAfter: …"
    cause: a certificate has expired, according to this host's clock
    help: >-
      Run `mesosc certs`, or renew your own certificate, and run `mesosc apply`. If it shouldn't have expired, correct
      the host's clock

  - text: "java.security.cert.CertificateNotYetValidException: NotBefore: …"
    cause: a certificate isn't valid yet, because this host's clock is behind, or the issuer's was ahead
    help: >-
      Compare `date -u` on the hosts and on the controller, and correct the wrong clock. If it was the controller's, run
      `mesosc certs --renew` and `mesosc apply`

  - text: "CertPathValidatorException: validity check failed"
    cause: a certificate has expired or isn't valid yet, according to this host's clock
    help: >-
      Check the clock with `date -u`, and the certificates with `mesosc certs --check`. If one has expired, run `mesosc
      certs`, or renew your own certificate, and run `mesosc apply`

  - text: "Received fatal alert: certificate_expired"
    cause: the peer considers this side's certificate expired
    help: >-
      Run `mesosc certs`, or renew your own certificate, and run `mesosc apply`. If it shouldn't have expired, correct
      the host's clock

  - text: "java: command not found"
    cause: Java isn't installed, or isn't at the path that the service uses
    help: Install Java, or set `jvm { home = … }` to its directory. `mesosc preflight` shows the required version

  - text: "java: not found"
    cause: Java isn't installed, or isn't at the path that the service uses
    help: Install Java, or set `jvm { home = … }` to its directory. `mesosc preflight` shows the required version

  - text: "/bin/java: No such file or directory"
    cause: Java isn't installed, or isn't at the path that the service uses
    help: Install Java, or set `jvm { home = … }` to its directory. `mesosc preflight` shows the required version

  - text: "exec: java: not found"
    cause: Java isn't installed, or isn't at the path that the service uses
    help: Install Java, or set `jvm { home = … }` to its directory. `mesosc preflight` shows the required version

  - text: "env: 'java': No such file or directory"
    cause: Java isn't installed, or isn't at the path that the service uses
    help: Install Java, or set `jvm { home = … }` to its directory. `mesosc preflight` shows the required version

  - text: "Failed at step EXEC spawning …java: No such file or directory"
    cause: Java isn't installed, or isn't at the path that the service uses
    help: Install Java, or set `jvm { home = … }` to its directory. `mesosc preflight` shows the required version

  - text: "Failed to locate executable …java: No such file or directory"
    cause: Java isn't installed, or isn't at the path that the service uses
    help: Install Java, or set `jvm { home = … }` to its directory. `mesosc preflight` shows the required version

  - text: "Unable to locate executable '…java': No such file or directory"
    cause: Java isn't installed, or isn't at the path that the service uses
    help: Install Java, or set `jvm { home = … }` to its directory. `mesosc preflight` shows the required version

  - text: "NoRouteToHostException: No route to host"
    cause: the other host is down, or a firewall rejects the connection
    help: Check that the host is up. `mesosc ports` lists the connections that firewalls must allow

  - text: "error while loading shared libraries: …: cannot open shared object file"
    cause: >-
      a library that the daemon needs isn't installed, often because the package was built for a different version of
      the operating system
    help: >-
      List the missing libraries with `ldd EXECUTABLE`, and install their packages. For a library outside the standard
      directories, run `ldconfig`, or set `LD_LIBRARY_PATH` in `environment`

  - text: Failed at step EXEC spawning …
    cause: systemd can't run the service's command, because it or its interpreter is missing or isn't executable
    help: Install the executable that the line names. `mesosc preflight` lists everything that the host lacks

  - text: Main process exited, code=exited, status=203/EXEC
    cause: systemd can't run the service's command, such as `java`, because it is missing or isn't executable
    help: >-
      Install the executable in `ExecStart` of `systemctl cat SERVICE`. `mesosc preflight` lists everything that the host
      lacks

  - text: "Failed to determine user credentials: …"
    cause: the service's user doesn't exist on this host
    help: Create the user, or set `user` to an existing one

  - text: Failed to determine credentials for user …
    cause: the service's user doesn't exist on this host
    help: Create the user, or set `user` to an existing one

  - text: Failed at step USER spawning …
    cause: the service's user doesn't exist on this host
    help: Create the user, or set `user` to an existing one

  - text: Failed at step GROUP spawning …
    cause: the service's group doesn't exist on this host
    help: Create the group that `systemctl cat SERVICE` shows, or correct its name in the cluster file

  - text: "mesosc: not starting …: its firewall rules can't be loaded"
    cause: the firewall's rules can't be loaded, so the service's ports would be open to every host
    help: >-
      Correct the error at the end of that line: install the package `nftables` if `nft` is missing, or run `mesosc apply`
      if the firewall's files have drifted. Then run `mesosc start`. The next lines of the log show how to start without
      the firewall in an emergency

  - text: Start request repeated too quickly
    cause: the service has failed several times in a row, so systemd has stopped restarting it
    help: Correct the first error in its log, which `mesosc status --ssh` shows, and run `mesosc start`

  - text: "ZOO_WARN@zookeeper_interest@…: Exceeded deadline by …ms"
    inconclusive: true
    cause: the framework serviced its ZooKeeper connection late, because the host was busy
    help: Harmless, unless the delay approaches the session timeout

  - text: Scheduler driver bound to loopback interface! Cannot communicate with remote master(s).
    inconclusive: true
    cause: the framework listens on a loopback address, so masters on other hosts can't answer its registration
    codes: [ip-missing, address-loopback]
    help: >-
      Set `LIBPROCESS_IP` in the framework's environment to an address that the masters can reach. Debian and Ubuntu map
      the host's own name to 127.0.1.1 in /etc/hosts
