# JVM options by Java version. After a change, run `npm run generate`.
sources:
  - npm run survey -- java
  - java --help, java --help-extra

removed:
  - { names: [UseCompressedStrings] }
  - { until: "8", names: [--add-exports, --add-modules, --add-opens, UseEpsilonGC, UseShenandoahGC, UseZGC, -Xlog] }
  - since: "11"
    names:
      - CMSFullGCsBeforeCompaction
      - CMSIncrementalDutyCycle
      - CMSIncrementalDutyCycleMin
      - CMSIncrementalMode
      - CMSIncrementalPacing
      - CMSPermGenSweepingEnabled
      - -d64
      - ExplicitGCInvokesConcurrentAndUnloadsClasses
      - GCLogFileSize
      - NumberOfGCLogFiles
      - PrintAdaptiveSizePolicy
      - PrintGCApplicationConcurrentTime
      - PrintGCApplicationStoppedTime
      - PrintGCCause
      - PrintGCDateStamps
      - PrintGCTimeStamps
      - PrintHeapAtGC
      - PrintPromotionFailure
      - PrintReferenceGC
      - PrintTenuringDistribution
      - UnlockCommercialFeatures
      - UseCGroupMemoryLimitForHeap
      - UseCMSCompactAtFullCollection
      - UseFastAccessorMethods
      - UseGCLogFileRotation
      - UseParNewGC
      - UseStringCache
      - -Xincgc
  - since: "17"
    names:
      - AggressiveOpts
      - CMSClassUnloadingEnabled
      - CMSInitiatingOccupancyFraction
      - CMSMaxAbortablePrecleanTime
      - CMSParallelInitialMarkEnabled
      - CMSParallelRemarkEnabled
      - CMSScavengeBeforeRemark
      - CMSWaitDuration
      - MaxPermSize
      - PermSize
      - UseCMSInitiatingOccupancyOnly
      - UseConcMarkSweepGC
      - UseParallelOldGC
  - { until: "17", names: [ZGenerational] }
  - { since: "21", names: [UseBiasedLocking] }
  - { since: "25", names: [MaxRAMFraction] }

experimental:
  - { names: [G1MaxNewSizePercent, G1NewSizePercent, UseEpsilonGC] }
  - { until: "8", names: [UseCGroupMemoryLimitForHeap] }
  - { until: "11", names: [UseZGC] }

# Java accepts options from only one of these lists.
collectors:
  - [UseConcMarkSweepGC, UseParNewGC]
  - [UseEpsilonGC]
  - [UseG1GC]
  - [UseParallelGC, UseParallelOldGC]
  - [UseSerialGC]
  - [UseShenandoahGC]
  - [UseZGC]

# Regular expressions for the options that some version accepts.
forms:
  - -D.+
  - -XX:(?:[+-]\w+|\w+=.*)
  - -X[a-z].*
  - -(?:agentlib|agentpath|javaagent|splash):.+
  - -(?:verbose|ea|da|enableassertions|disableassertions|verify|ms|mx|ss|oss).*
  - -(?:server|client|d32|d64|esa|dsa|enablesystemassertions|disablesystemassertions|showversion|noverify|noclassgc|debug|cp|classpath|p)
  - --[a-z][a-z-]*(?:=.*)?

# Flags whose misspellings are reported, in addition to those above. A test checks that Java's other flags aren't mistaken for them.
common:
  - AlwaysPreTouch
  - CrashOnOutOfMemoryError
  - DisableExplicitGC
  - ErrorFile
  - ExitOnOutOfMemoryError
  - ExplicitGCInvokesConcurrent
  - G1HeapRegionSize
  - HeapDumpOnOutOfMemoryError
  - HeapDumpPath
  - InitialRAMPercentage
  - InitiatingHeapOccupancyPercent
  - MaxDirectMemorySize
  - MaxGCPauseMillis
  - MaxMetaspaceSize
  - MaxRAMPercentage
  - MetaspaceSize
  - OnOutOfMemoryError
  - ParallelGCThreads
  - ParallelRefProcEnabled
  - PerfDisableSharedMem
  - PrintGCDetails
  - UnlockDiagnosticVMOptions
  - UnlockExperimentalVMOptions
  - UseCompressedOops
  - UseContainerSupport
  - UseStringDeduplication

valueFollows:
  - --add-exports
  - --add-modules
  - --add-opens
  - --add-reads
  - --class-path
  - -classpath
  - -cp
  - --enable-native-access
  - --limit-modules
  - --module-path
  - -p
  - --patch-module
  - --upgrade-module-path
