# yaml-language-server: $schema=../schemas/yaml/init.json
name: systemd
title: systemd
start: systemctl restart {service}

flavours:
  unit:
    files:
      - { path: "/etc/systemd/system/{service}.service", template: unit.hbs, reader: systemd }
      - { path: "/etc/systemd/system/multi-user.target.wants/{service}.service", link: "../{service}.service" }
      - { path: "/etc/systemd/system/mesosc-{service}-user.service", template: user.hbs, reader: systemd, createsUser: true }
    switchedOff:
      - { path: "/etc/systemd/system/{service}.service", link: /dev/null }
    overrides:
      - paths:
          - /etc/systemd/system/{service}.service.d/*.conf
          - /run/systemd/system/{service}.service.d/*.conf
          - /lib/systemd/system/{service}.service.d/*.conf
        line: >-
          ^
          *(Type|ExecStart|Environment|EnvironmentFile|User|Group|WorkingDirectory|LimitNOFILE|Restart|RestartSec|TimeoutSec|TimeoutStopSec|KillMode)
          *=
