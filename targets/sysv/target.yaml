# yaml-language-server: $schema=../schemas/yaml/init.json
definitions:
  - &library { path: /etc/mesosc/lib/sysv.sh, template: library.hbs, shared: true }
  - &upstart-override { path: "/etc/init/{service}.override", template: upstart-manual.hbs, when: upstart }
  - &disabled-upstart-job { path: "/etc/init/{service}.conf", template: upstart-off.hbs, when: upstart }

name: sysv
title: SysV scripts
start: service {service} restart

flavours:
  debian:
    logLibrary: true
    enable: update-rc.d {service} defaults
    files:
      - path: "/etc/init.d/{service}"
        template: script.hbs
        reader: shell
        mode: "0755"
      - *library
      - { path: "/etc/rc2.d/S8{order}{service}", link: "../init.d/{service}" }
      - { path: "/etc/rc3.d/S8{order}{service}", link: "../init.d/{service}" }
      - { path: "/etc/rc4.d/S8{order}{service}", link: "../init.d/{service}" }
      - { path: "/etc/rc5.d/S8{order}{service}", link: "../init.d/{service}" }
      - { path: "/etc/rc0.d/K1{stopOrder}{service}", link: "../init.d/{service}" }
      - { path: "/etc/rc1.d/K1{stopOrder}{service}", link: "../init.d/{service}" }
      - { path: "/etc/rc6.d/K1{stopOrder}{service}", link: "../init.d/{service}" }
      - *upstart-override
      - { path: "/etc/systemd/system/{service}.service", template: systemd-unit.hbs, when: systemd }
      - path: /etc/systemd/system/multi-user.target.wants/{service}.service
        link: ../{service}.service
        when: systemd
    switchedOff:
      - { path: "/etc/init.d/{service}", template: switched-off.hbs, reader: shell, mode: "0755", isLibrary: true }
      - *upstart-override
      - { path: "/etc/systemd/system/{service}.service", link: /dev/null, when: systemd }
    overrides:
      # Ubuntu's `service` passes commands on to a job with the same name, even a manual one.
      - { paths: ["/etc/init/{service}.conf"], when: upstart }
      - paths:
          - /etc/systemd/system/{service}.service.d/*.conf
          - /run/systemd/system/{service}.service.d/*.conf
          - /lib/systemd/system/{service}.service.d/*.conf
        line: ^ *(Type|ExecStart|ExecStop|Environment|EnvironmentFile|User|Group) *=
  redhat:
    logLibrary: true
    files:
      - path: "/etc/rc.d/init.d/{service}"
        template: script.hbs
        reader: shell
        mode: "0755"
      - *library
      - { path: "/etc/rc.d/rc2.d/S8{order}{service}", link: "../init.d/{service}" }
      - { path: "/etc/rc.d/rc3.d/S8{order}{service}", link: "../init.d/{service}" }
      - { path: "/etc/rc.d/rc4.d/S8{order}{service}", link: "../init.d/{service}" }
      - { path: "/etc/rc.d/rc5.d/S8{order}{service}", link: "../init.d/{service}" }
      - { path: "/etc/rc.d/rc0.d/K1{stopOrder}{service}", link: "../init.d/{service}" }
      - { path: "/etc/rc.d/rc1.d/K1{stopOrder}{service}", link: "../init.d/{service}" }
      - { path: "/etc/rc.d/rc6.d/K1{stopOrder}{service}", link: "../init.d/{service}" }
      - *disabled-upstart-job
    switchedOff:
      - { path: "/etc/rc.d/init.d/{service}", template: switched-off.hbs, reader: shell, mode: "0755", isLibrary: true }
      - *disabled-upstart-job
