# The systemd directives that a `service` section accepts. After a change, run `npm run generate`.
#
# A directive is [the kind of its value, its summary, the first version of systemd that has it]. The version is omitted
# if all supported platforms have the directive. A directive of the kind `word` lists its values in place of the kind.

# `items`: the items of a list share one `line`, or each has one of several `lines`.
# `names`: the list under `names` that has the words of a value.
kinds:
  text: { pattern: ".", expects: a string }
  lines: { pattern: ".", expects: a string, items: lines }
  words: { pattern: "^", expects: a string, items: line }
  boolean: { pattern: "^(?:true|false|yes|no|on|off|1|0)$", expects: true or false }
  integer: { pattern: '^\d+$', expects: a whole number }
  weight: { pattern: '^(?:[1-9]\d{0,3}|10000)$', expects: an integer from 1 to 10000 }
  blockWeight: { pattern: '^(?:[1-9]\d{1,2}|1000)$', expects: an integer from 10 to 1000 }
  nice: { pattern: '^(?:-20|-?1?\d)$', expects: an integer from -20 to 19 }
  score: { pattern: '^-?(?:\d{1,3}|1000)$', expects: an integer from -1000 to 1000 }
  priority: { pattern: "^[0-7]$", expects: an integer from 0 to 7 }
  countLimit: { pattern: '^(?:\d+|infinity)(?::(?:\d+|infinity))?$', expects: a number or infinity }
  mode: { pattern: "^[0-7]{3,4}$", expects: an octal mode such as 0027 }
  percent: { pattern: '^\d+(?:\.\d+)?%$', expects: a percentage such as 200% }
  count: { pattern: '^(?:\d+%?|infinity)$', expects: "a number, a percentage or infinity" }
  memory:
    pattern: '^(?:0|\d{7,}|\d+(?:\.\d+)?[KMGT%]|infinity)$'
    expects: a size such as 4GB, a percentage or infinity
    isSize: true
  limit:
    pattern: '^(?:\d+[KMGT]?|infinity)(?::(?:\d+[KMGT]?|infinity))?$'
    expects: a number, a size or infinity
    isSize: true
  time:
    pattern: '^(?:(?:\d+(?:\.\d+)? ?(?:us|ms|s|sec|seconds?|m|min|minutes?|h|hr|hours?|d|days?|w|weeks?)? ?)|infinity)(?:\d+(?:ms|s|min|h) ?)*$'
    expects: a duration such as 90s or 5min
  units:
    pattern: '^(?:(?:^| +)[\w:.@%\\-]+\.(?:service|socket|target|device|mount|automount|swap|path|timer|slice|scope))+$'
    expects: unit names with their suffix, such as consul.service
    items: line
  targets:
    pattern: '^(?:(?:^| +)\w[\w:.@-]*\.(?:service|target))+$'
    expects: unit names with their suffix, such as kafka.target
    items: line
  slice: { pattern: '^[\w:.-]+\.slice$', expects: the name of a slice such as zookeeper.slice }
  paths: { pattern: '^[-+]*"?[/%]', expects: absolute paths, items: line, isPathList: true }
  condition: { pattern: '^\|?!?[/%]', expects: an absolute path, items: lines }
  # systemd refuses to load a unit with an unknown specifier, or with an unpaired quote.
  commands:
    pattern: '^(?=[-@:+!]*"?/)(?!(?:[^%]|%.)*%[\dFKOQXZekxz])(?:[^"''\\]|\\.|"(?:[^"\\]|\\.)*"|''(?:[^''\\]|\\.)*'')*$'
    expects: a command with an absolute path, paired quotes, and %% for a percent sign
    items: lines
  indices: { pattern: '^(?:(?:^|[ ,]+)\d+(?:-\d+)?)+$|^numa$', expects: numbers or ranges such as 0-3, items: line }
  facility:
    pattern: "^(?:kern|user|mail|daemon|auth|syslog|lpr|news|uucp|cron|authpriv|ftp|local[0-7])$"
    expects: a facility such as daemon or local0
  output:
    pattern: "^(?:inherit|null|(?:journal|syslog|kmsg)(?:[+]console)?|(?:file|append|truncate):/.+)$"
    expects: journal, null or "append:PATH"
  systemCalls:
    pattern: '^(?:(?:@?[\w-]+(?: +|$))+|~ *(?:@?[\w-]+(?::\w+)?(?: +|$))+)$'
    expects: system calls or @groups separated by spaces, with one `~` at the start to deny them
    items: lines
    names: system call
  families:
    pattern: &invertible '^(?:~ *)?(?:\w+(?: +|$))*$'
    expects: address families such as AF_INET separated by spaces, with one `~` at the start to deny them
    items: line
    names: address family
  capabilities:
    pattern: *invertible
    expects: capabilities such as CAP_CHOWN separated by spaces, with one `~` at the start to deny them
    items: line
    names: capability
  namespaces:
    pattern: *invertible
    expects: true, false, or namespaces such as net separated by spaces, with one `~` at the start to deny them
    items: line
    names: namespace
  statuses:
    pattern: '^(?:(?:1?\d?\d|2[0-4]\d|25[0-5]|[A-Za-z]\w*(?:[+-]\d+)?)(?: +|$))*$'
    expects: exit codes from 0 to 255 or signals such as SIGTERM, separated by spaces
    items: line
    names: exit status
  architectures:
    pattern: '^(?:[\w-]+(?: +|$))*$'
    expects: architectures such as native, separated by spaces
    items: line
    names: architecture
  error: { pattern: '^(?:[A-Za-z]\w*|[1-9]\d{0,3})$', expects: an error such as EPERM, names: error }
  networks:
    pattern: "^"
    expects: networks such as 10.0.0.0/8, any, localhost, link-local or multicast, separated by spaces
    items: line
    isNetwork: true

sections:
  Unit:
    After: [units, Units that start before the service.]
    Before: [units, Units that start after the service.]
    Wants: [units, Units that are started together with the service.]
    Requires: [units, Units that are started together with the service. Stopping one of them stops the service.]
    Requisite: [units, Units that must already be active.]
    BindsTo: [units, Units without which the service stops.]
    PartOf: [units, Units whose stops and restarts also apply to the service.]
    Conflicts: [units, Units that can't run together with the service.]
    OnFailure: [units, Units that are started when the service enters the failed state.]
    OnSuccess: [units, Units that are started when the service becomes inactive., 249]
    RequiresMountsFor: [paths, Paths that must be mounted. mesosc already requires the data directories.]
    Description: [text, The name that systemd displays.]
    Documentation: [words, URLs of documentation for the service.]
    ConditionPathExists: [condition, Skips the start unless the path exists.]
    ConditionPathIsDirectory: [condition, Skips the start unless the path is a directory.]
    ConditionPathIsMountPoint: [condition, Skips the start unless the path is a mount point.]
    ConditionFileNotEmpty: [condition, Skips the start unless the file has content.]
    AssertPathExists: [condition, Fails the start unless the path exists., 218]
    AssertPathIsDirectory: [condition, Fails the start unless the path is a directory., 218]
    AssertPathIsMountPoint: [condition, Fails the start unless the path is a mount point., 218]
    AssertFileNotEmpty: [condition, Fails the start unless the file has content., 218]
  Service:
    ExecStartPre: [commands, "Commands that run before the daemon, after mesosc's guard."]
    ExecStartPost: [commands, Commands that run after the daemon has been started.]
    ExecReload: [commands, Commands for `systemctl reload`.]
    ExecStop: [commands, Commands that run before systemd stops the daemon.]
    ExecStopPost: [commands, Commands that run after the daemon has stopped.]
    TimeoutStartSec: [time, How long the commands before and after the start can take.]
    SuccessExitStatus: [statuses, Additional exit codes and signals that count as success.]
    RestartPreventExitStatus: [statuses, Exit codes and signals after which the service isn't restarted.]
    Slice: [slice, The slice that contains the service.]
    MemoryMax: [memory, The memory above which the kernel kills the service., 231]
    MemoryHigh: [memory, The memory above which the kernel throttles the service., 231]
    MemoryLow: [memory, The memory that the kernel reclaims last., 231]
    MemoryMin: [memory, The memory that the kernel never reclaims., 240]
    MemorySwapMax: [memory, The maximum use of swap., 232]
    MemoryLimit: [memory, The predecessor of `MemoryMax`.]
    CPUQuota: [percent, "The maximum CPU time, where 100% is one core."]
    CPUWeight: [weight, The relative share of CPU time., 232]
    CPUShares: [integer, The predecessor of `CPUWeight`.]
    AllowedCPUs: [indices, The cores that the service's control group can use., 244]
    AllowedMemoryNodes: [indices, The NUMA nodes that the service's control group can use., 244]
    IOWeight: [weight, The relative share of disk time., 230]
    BlockIOWeight: [blockWeight, The predecessor of `IOWeight`.]
    IODeviceWeight: [lines, A device and the relative share of its time., 230]
    IOReadBandwidthMax: [lines, A device and the maximum bytes read per second., 230]
    IOWriteBandwidthMax: [lines, A device and the maximum bytes written per second., 230]
    IOReadIOPSMax: [lines, A device and the maximum reads per second., 230]
    IOWriteIOPSMax: [lines, A device and the maximum writes per second., 230]
    TasksMax: [count, The maximum number of processes and threads., 227]
    CPUAccounting: [boolean, Measures the use of CPU time.]
    MemoryAccounting: [boolean, Measures the use of memory.]
    IOAccounting: [boolean, Measures the use of disks., 230]
    TasksAccounting: [boolean, Counts processes and threads., 227]
    IPAccounting: [boolean, Measures network traffic., 235]
    IPAddressAllow: [networks, Networks that are exempt from `IPAddressDeny`., 235]
    IPAddressDeny: [networks, Networks that the service can't communicate with., 235]
    DeviceAllow: [lines, A device that the service can access.]
    DevicePolicy: [[auto, closed, strict], Which other devices the service can access.]
    OOMScoreAdjust: [score, "The preference of the out-of-memory killer, from -1000 (never) to 1000."]
    OOMPolicy: [[continue, stop, kill], What happens after the kernel has killed one of the processes., 243]
    Nice: [nice, "The scheduling priority, from -20 (highest) to 19."]
    CPUAffinity: [indices, The cores that the processes run on.]
    CPUSchedulingPolicy: [[other, batch, idle, fifo, rr], The CPU scheduling policy.]
    CPUSchedulingPriority: [integer, The priority for a real-time policy.]
    IOSchedulingClass: [[realtime, best-effort, idle], The disk scheduling class.]
    IOSchedulingPriority: [priority, "The disk priority, from 0 (highest) to 7."]
    NUMAPolicy: [[default, preferred, bind, interleave, local], The NUMA memory policy., 243]
    NUMAMask: [words, The NUMA nodes for `NUMAPolicy`., 243]
    LimitAS: [limit, The maximum virtual memory of a process.]
    LimitCORE: [limit, The maximum size of a core dump.]
    LimitDATA: [limit, The maximum data segment of a process.]
    LimitFSIZE: [limit, The maximum size of a file.]
    LimitMEMLOCK: [limit, The maximum locked memory.]
    LimitNPROC: [countLimit, The maximum number of the user's processes and threads.]
    LimitRTPRIO: [countLimit, The maximum real-time priority.]
    LimitSTACK: [limit, The maximum size of a stack.]
    UMask: [mode, The file mode creation mask.]
    SupplementaryGroups: [words, Additional groups of the service's user.]
    StandardOutput: [output, The destination of standard output. Rollouts show only the journal.]
    StandardError: [output, The destination of standard error. Rollouts show only the journal.]
    SyslogIdentifier: [text, The prefix of log lines.]
    SyslogFacility: [facility, The syslog facility.]
    LogRateLimitIntervalSec: [time, The interval of the journal's rate limit., 240]
    LogRateLimitBurst: [integer, The maximum number of log lines in each interval., 240]
    RuntimeDirectory: [words, Directories that systemd creates in /run.]
    LogsDirectory: [words, Directories that systemd creates in /var/log., 235]
    CacheDirectory: [words, Directories that systemd creates in /var/cache., 235]
    LoadCredential: [lines, A name and a file that systemd passes to the service., 247]
    SELinuxContext: [text, The SELinux context of the processes.]
    AppArmorProfile: [text, The AppArmor profile of the processes.]
    NoNewPrivileges: [boolean, Prevents the processes from gaining privileges.]
    CapabilityBoundingSet: [capabilities, The capabilities that the processes can have.]
    AmbientCapabilities: [capabilities, The capabilities that the processes start with., 229]
    ProtectSystem: [["true", "false", "yes", "no", full, strict], Makes system directories read-only.]
    ProtectHome: [["true", "false", "yes", "no", read-only, tmpfs], Hides home directories or makes them read-only.]
    ReadWritePaths: [paths, Paths that stay writable. They are added to those of `hardening`., 231]
    ReadOnlyPaths: [paths, Paths that are read-only for the service., 231]
    InaccessiblePaths: [paths, Paths that are hidden from the service., 231]
    PrivateTmp: [boolean, "Gives the service its own /tmp, which hides the JVM from `jps`."]
    PrivateDevices: [boolean, Hides physical devices.]
    ProtectClock: [boolean, Prevents changes of the clock., 245]
    ProtectControlGroups: [boolean, Makes the control groups read-only., 232]
    ProtectHostname: [boolean, Prevents changes of the host name., 242]
    ProtectKernelLogs: [boolean, Denies access to the kernel's log., 244]
    ProtectKernelModules: [boolean, Prevents loading kernel modules., 232]
    ProtectKernelTunables: [boolean, Makes kernel parameters read-only., 232]
    ProtectProc: [[default, invisible, noaccess, ptraceable], Hides the processes of other users., 247]
    ProcSubset: [[all, pid], Hides the files in /proc that don't describe processes., 247]
    RemoveIPC: [boolean, Removes the user's IPC objects when the service stops., 232]
    LockPersonality: [boolean, Prevents changes of the execution domain., 235]
    MemoryDenyWriteExecute: [boolean, "Denies writable and executable memory, which Java requires.", 231]
    RestrictAddressFamilies: [families, The socket families that the service can use.]
    RestrictNamespaces: [namespaces, "The namespaces that the service can create, or true for none.", 233]
    RestrictRealtime: [boolean, Denies real-time scheduling., 231]
    RestrictSUIDSGID: [boolean, Prevents creating set-user-ID and set-group-ID files., 242]
    SystemCallArchitectures: [architectures, The architectures whose system calls are allowed.]
    SystemCallFilter: [systemCalls, "The allowed system calls, or the denied ones after `~`."]
    SystemCallErrorNumber: [error, The error that a denied system call returns.]
  Install:
    WantedBy: [targets, Units besides multi-user.target that start the service.]
    RequiredBy: [targets, Units that require the service.]

# The names that systemd 252 accepts, from `systemd-analyze syscall-filter`, `capability` and `exit-status`, and from
# the headers of Linux. `@sandbox` is from systemd 254. Newer versions have more, so another name is only a warning.
names:
  system call: >-
    @default @aio @basic-io @chown @clock @cpu-emulation @debug @file-system @io-event @ipc @keyring @memlock @module
    @mount @network-io @obsolete @pkey @privileged @process @raw-io @reboot @resources @setuid @signal @swap @sync
    @system-service @timer @known @sandbox _llseek _newselect accept accept4 access acct add_key adjtimex alarm
    arc_gettls arc_settls arc_usr_cmpxchg arch_prctl arm_fadvise64_64 atomic_barrier atomic_cmpxchg_32 bind bpf brk
    cachectl cacheflush capget capset chdir chmod chown chown32 chroot clock_adjtime clock_adjtime64 clock_getres
    clock_getres_time64 clock_gettime clock_gettime64 clock_nanosleep clock_nanosleep_time64 clock_settime
    clock_settime64 clone clone3 close close_range connect copy_file_range creat delete_module dipc dup dup2 dup3
    epoll_create epoll_create1 epoll_ctl epoll_ctl_old epoll_pwait epoll_pwait2 epoll_wait epoll_wait_old eventfd
    eventfd2 exec_with_loader execv execve execveat exit exit_group faccessat faccessat2 fadvise64 fadvise64_64
    fallocate fanotify_init fanotify_mark fchdir fchmod fchmodat fchmodat2 fchown fchown32 fchownat fcntl fcntl64
    fdatasync fgetxattr finit_module flistxattr flock fork fremovexattr fsconfig fsetxattr fsmount fsopen fspick fstat
    fstat64 fstatat64 fstatfs fstatfs64 fsync ftruncate ftruncate64 futex futex_requeue futex_time64 futex_wait
    futex_waitv futex_wake futimesat get_mempolicy get_robust_list get_thread_area getcpu getcwd getdents getdents64
    getdomainname getdtablesize getegid getegid32 geteuid geteuid32 getgid getgid32 getgroups getgroups32 gethostname
    getitimer getpagesize getpeername getpgid getpgrp getpid getppid getpriority getrandom getresgid getresgid32
    getresuid getresuid32 getrlimit getrusage getsid getsockname getsockopt gettid gettimeofday getuid getuid32 getxattr
    getxgid getxpid getxuid init_module inotify_add_watch inotify_init inotify_init1 inotify_rm_watch io_cancel
    io_destroy io_getevents io_pgetevents io_pgetevents_time64 io_setup io_submit io_uring_enter io_uring_register
    io_uring_setup ioctl ioperm iopl ioprio_get ioprio_set ipc kcmp kern_features kexec_file_load kexec_load keyctl kill
    landlock_add_rule landlock_create_ruleset landlock_restrict_self lchown lchown32 lgetxattr link linkat listen
    listxattr llistxattr lookup_dcookie lremovexattr lseek lsetxattr lstat lstat64 madvise map_shadow_stack mbind
    membarrier memfd_create memfd_secret memory_ordering migrate_pages mincore mkdir mkdirat mknod mknodat mlock mlock2
    mlockall mmap mmap2 modify_ldt mount mount_setattr move_mount move_pages mprotect mq_getsetattr mq_notify mq_open
    mq_timedreceive mq_timedreceive_time64 mq_timedsend mq_timedsend_time64 mq_unlink mremap msgctl msgget msgrcv msgsnd
    msync multiplexer munlock munlockall munmap name_to_handle_at nanosleep newfstatat nice old_adjtimex oldfstat
    oldlstat oldolduname oldstat oldumount olduname open open_by_handle_at open_tree openat openat2 or1k_atomic
    osf_fstat osf_fstatfs osf_fstatfs64 osf_getdirentries osf_getdomainname osf_getitimer osf_getrusage osf_getsysinfo
    osf_gettimeofday osf_lstat osf_mount osf_proplist_syscall osf_select osf_set_program_attributes osf_setitimer
    osf_setsysinfo osf_settimeofday osf_shmat osf_sigprocmask osf_sigstack osf_stat osf_statfs osf_statfs64 osf_swapon
    osf_syscall osf_sysinfo osf_usleep_thread osf_utimes osf_utsname osf_wait4 pause pciconfig_iobase pciconfig_read
    pciconfig_write perf_event_open perfctr personality pidfd_getfd pidfd_open pidfd_send_signal pipe pipe2 pivot_root
    pkey_alloc pkey_free pkey_mprotect poll ppoll ppoll_time64 prctl pread64 preadv preadv2 prlimit64 process_madvise
    process_mrelease process_vm_readv process_vm_writev pselect6 pselect6_time64 ptrace pwrite64 pwritev pwritev2
    quotactl quotactl_fd read readahead readdir readlink readlinkat readv reboot recv recvfrom recvmmsg recvmmsg_time64
    recvmsg remap_file_pages removexattr rename renameat renameat2 request_key restart_syscall riscv_flush_icache
    riscv_hwprobe rmdir rseq rt_sigaction rt_sigpending rt_sigprocmask rt_sigqueueinfo rt_sigreturn rt_sigsuspend
    rt_sigtimedwait rt_sigtimedwait_time64 rt_tgsigqueueinfo rtas s390_guarded_storage s390_pci_mmio_read
    s390_pci_mmio_write s390_runtime_instr s390_sthyi sched_get_affinity sched_get_priority_max sched_get_priority_min
    sched_getaffinity sched_getattr sched_getparam sched_getscheduler sched_rr_get_interval sched_rr_get_interval_time64
    sched_set_affinity sched_setaffinity sched_setattr sched_setparam sched_setscheduler sched_yield seccomp select
    semctl semget semop semtimedop semtimedop_time64 send sendfile sendfile64 sendmmsg sendmsg sendto set_mempolicy
    set_mempolicy_home_node set_robust_list set_thread_area set_tid_address setdomainname setfsgid setfsgid32 setfsuid
    setfsuid32 setgid setgid32 setgroups setgroups32 sethae sethostname setitimer setns setpgid setpgrp setpriority
    setregid setregid32 setresgid setresgid32 setresuid setresuid32 setreuid setreuid32 setrlimit setsid setsockopt
    settimeofday setuid setuid32 setxattr sgetmask shmat shmctl shmdt shmget shutdown sigaction sigaltstack signal
    signalfd signalfd4 sigpending sigprocmask sigreturn sigsuspend socket socketcall socketpair splice spu_create
    spu_run ssetmask stat stat64 statfs statfs64 statx stime subpage_prot swapcontext swapoff swapon switch_endian
    symlink symlinkat sync sync_file_range sync_file_range2 syncfs sys_debug_setcontext syscall sysfs sysinfo syslog
    sysmips tee tgkill time timer_create timer_delete timer_getoverrun timer_gettime timer_gettime64 timer_settime
    timer_settime64 timerfd timerfd_create timerfd_gettime timerfd_gettime64 timerfd_settime timerfd_settime64 times
    tkill truncate truncate64 ugetrlimit umask umount umount2 uname unlink unlinkat unshare userfaultfd ustat utime
    utimensat utimensat_time64 utimes utrap_install vfork vhangup vm86 vm86old vmsplice wait4 waitid waitpid write
    writev
  address family: >-
    none AF_LOCAL AF_UNIX AF_FILE AF_INET AF_AX25 AF_IPX AF_APPLETALK AF_NETROM AF_BRIDGE AF_ATMPVC AF_X25 AF_INET6
    AF_ROSE AF_DECnet AF_NETBEUI AF_SECURITY AF_KEY AF_NETLINK AF_ROUTE AF_PACKET AF_ASH AF_ECONET AF_ATMSVC AF_RDS
    AF_SNA AF_IRDA AF_PPPOX AF_WANPIPE AF_LLC AF_IB AF_MPLS AF_CAN AF_TIPC AF_BLUETOOTH AF_IUCV AF_RXRPC AF_ISDN
    AF_PHONET AF_IEEE802154 AF_CAIF AF_ALG AF_NFC AF_VSOCK AF_KCM AF_QIPCRTR AF_SMC AF_XDP AF_MCTP
  capability: >-
    CAP_CHOWN CAP_DAC_OVERRIDE CAP_DAC_READ_SEARCH CAP_FOWNER CAP_FSETID CAP_KILL CAP_SETGID CAP_SETUID CAP_SETPCAP
    CAP_LINUX_IMMUTABLE CAP_NET_BIND_SERVICE CAP_NET_BROADCAST CAP_NET_ADMIN CAP_NET_RAW CAP_IPC_LOCK CAP_IPC_OWNER
    CAP_SYS_MODULE CAP_SYS_RAWIO CAP_SYS_CHROOT CAP_SYS_PTRACE CAP_SYS_PACCT CAP_SYS_ADMIN CAP_SYS_BOOT CAP_SYS_NICE
    CAP_SYS_RESOURCE CAP_SYS_TIME CAP_SYS_TTY_CONFIG CAP_MKNOD CAP_LEASE CAP_AUDIT_WRITE CAP_AUDIT_CONTROL CAP_SETFCAP
    CAP_MAC_OVERRIDE CAP_MAC_ADMIN CAP_SYSLOG CAP_WAKE_ALARM CAP_BLOCK_SUSPEND CAP_AUDIT_READ CAP_PERFMON CAP_BPF
    CAP_CHECKPOINT_RESTORE
  exit status: >-
    SUCCESS FAILURE INVALIDARGUMENT NOTIMPLEMENTED NOPERMISSION NOTINSTALLED NOTCONFIGURED NOTRUNNING USAGE DATAERR
    NOINPUT NOUSER NOHOST UNAVAILABLE SOFTWARE OSERR OSFILE CANTCREAT IOERR TEMPFAIL PROTOCOL NOPERM CONFIG CHDIR NICE
    FDS EXEC MEMORY LIMITS OOM_ADJUST SIGNAL_MASK STDIN STDOUT CHROOT IOPRIO TIMERSLACK SECUREBITS SETSCHEDULER
    CPUAFFINITY GROUP USER CAPABILITIES CGROUP SETSID CONFIRM STDERR PAM NETWORK NAMESPACE NO_NEW_PRIVILEGES SECCOMP
    SELINUX_CONTEXT PERSONALITY APPARMOR ADDRESS_FAMILIES RUNTIME_DIRECTORY CHOWN SMACK_PROCESS_LABEL KEYRING
    STATE_DIRECTORY CACHE_DIRECTORY LOGS_DIRECTORY CONFIGURATION_DIRECTORY NUMA_POLICY CREDENTIALS BPF EXCEPTION SIGHUP
    SIGINT SIGQUIT SIGILL SIGTRAP SIGABRT SIGBUS SIGFPE SIGKILL SIGUSR1 SIGSEGV SIGUSR2 SIGPIPE SIGALRM SIGTERM
    SIGSTKFLT SIGCHLD SIGCONT SIGSTOP SIGTSTP SIGTTIN SIGTTOU SIGURG SIGXCPU SIGXFSZ SIGVTALRM SIGPROF SIGWINCH SIGIO
    SIGPWR SIGSYS
  architecture: >-
    native x86 x86-64 x32 arm arm64 mips mips64 mips64-n32 mips-le mips64-le mips64-le-n32 parisc parisc64 ppc ppc64
    ppc64-le riscv64 s390 s390x
  namespace: >-
    true false yes no on off cgroup ipc net mnt pid user uts time
  error: >-
    kill E2BIG EACCES EADDRINUSE EADDRNOTAVAIL EADV EAFNOSUPPORT EAGAIN EALREADY EBADE EBADF EBADFD EBADMSG EBADR
    EBADRQC EBADSLT EBFONT EBUSY ECANCELED ECHILD ECHRNG ECOMM ECONNABORTED ECONNREFUSED ECONNRESET EDEADLK EDEADLOCK
    EDESTADDRREQ EDOM EDOTDOT EDQUOT EEXIST EFAULT EFBIG EHOSTDOWN EHOSTUNREACH EIDRM EILSEQ EINPROGRESS EINTR EINVAL
    EIO EISCONN EISDIR EISNAM EKEYEXPIRED EKEYREJECTED EKEYREVOKED EL2HLT EL2NSYNC EL3HLT EL3RST ELIBACC ELIBBAD
    ELIBEXEC ELIBMAX ELIBSCN ELNRNG ELOOP EMEDIUMTYPE EMFILE EMLINK EMSGSIZE EMULTIHOP ENAMETOOLONG ENAVAIL ENETDOWN
    ENETRESET ENETUNREACH ENFILE ENOANO ENOBUFS ENOCSI ENODATA ENODEV ENOENT ENOEXEC ENOKEY ENOLCK ENOLINK ENOMEDIUM
    ENOMEM ENOMSG ENONET ENOPKG ENOPROTOOPT ENOSPC ENOSR ENOSTR ENOSYS ENOTBLK ENOTCONN ENOTDIR ENOTEMPTY ENOTNAM
    ENOTRECOVERABLE ENOTSOCK ENOTSUP ENOTTY ENOTUNIQ ENXIO EOPNOTSUPP EOVERFLOW EOWNERDEAD EPERM EPFNOSUPPORT EPIPE
    EPROTO EPROTONOSUPPORT EPROTOTYPE ERANGE EREMCHG EREMOTE EREMOTEIO ERESTART ERFKILL EROFS ESHUTDOWN ESOCKTNOSUPPORT
    ESPIPE ESRCH ESRMNT ESTALE ESTRPIPE ETIME ETIMEDOUT ETOOMANYREFS ETXTBSY EUCLEAN EUNATCH EUSERS EWOULDBLOCK EXDEV
    EXFULL

# The directives that mesosc sets or relies on, with the advice for each.
# Editors offer a quick fix that removes the directive (`remove`), or renames it to a setting of the same section (`use`).
reserved:
  - { names: [User, DynamicUser], advice: "write `user = …` in the role" }
  - { names: [Group], advice: "the service has its user's group; add others with `SupplementaryGroups`" }
  - { names: [Environment, EnvironmentFile, UnsetEnvironment], advice: "write `environment { NAME = … }` in the role" }
  - names: [LimitNOFILE]
    advice: "write `open_files = …` in the role's `service` section"
    use: open_files
  - names: [Restart]
    advice: "write `restart = …` in the role's `service` section"
    use: restart
  - names: [RestartSec]
    advice: "write `restart_delay = …` in the role's `service` section"
    use: restart_delay
  - names: [TimeoutSec, TimeoutStopSec]
    advice: "write `stop_timeout = …` in the role's `service` section"
    use: stop_timeout
  - names: [ExecStart, WorkingDirectory]
    advice: "mesosc derives the command from `packaging` and `prefix`; for a different one, use `packaging = custom`"
  - names: [Type, PIDFile, RemainAfterExit, GuessMainPID, NotifyAccess, WatchdogSec]
    advice: "remove it: the daemon runs in the foreground, and doesn't notify systemd"
    remove: true
  - names: [KillMode, KillSignal, SendSIGKILL, Delegate]
    advice: "remove it: rollouts rely on how the service stops, so that tasks survive and the data is closed"
    remove: true
  - names: [StartLimitInterval, StartLimitIntervalSec, StartLimitBurst, StartLimitAction]
    advice: "mesosc disables the start limit, because daemons exit while they have no quorum; use `restart_delay`"
  - names: [PermissionsStartOnly, RootDirectory, RootImage, BindPaths, BindReadOnlyPaths, TemporaryFileSystem]
    advice: "remove it: the guard must run as root, and check the same directories that the daemon uses"
    remove: true
  - names: [PrivateNetwork, NetworkNamespacePath, PrivateUsers]
    advice: "remove it: the daemon must use the host's network and users"
    remove: true
  - names: [RefuseManualStart, RefuseManualStop, StopWhenUnneeded, DefaultDependencies, ExecCondition, Alias, Also]
    advice: "remove it: rollouts start and stop the service by its name"
    remove: true
