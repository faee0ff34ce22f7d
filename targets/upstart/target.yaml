# yaml-language-server: $schema=../schemas/yaml/init.json
definitions:
  - &job-file { path: "/etc/init/{service}.conf", template: job.hbs, reader: upstart }

name: upstart
title: upstart
start: initctl start {service}

flavours:
  0.6.5:
    logLibrary: true
    files: [*job-file]
    switchedOff:
      - { path: "/etc/init/{service}.conf", template: switched-off.hbs, reader: upstart }
    overrides:
      - { paths: ["/etc/rc.d/rc?.d/S??{service}"] }
  "1":
    logLibrary: true
    files: [*job-file]
    switchedOff:
      - { path: "/etc/init/{service}.override", template: override.hbs, reader: upstart }
    overrides:
      - { paths: ["/etc/rc?.d/S??{service}"] }
      - paths: ["/etc/init/{service}.override"]
        line: >-
          ^ *(manual|start on|stop on|script|exec|env|chdir|setuid|setgid|limit nofile|respawn|normal
          exit|kill|pre-start|post-stop|console|expect)( |$)
