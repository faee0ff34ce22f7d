# yaml-language-server: $schema=../../schemas/yaml/options.json
definitions:
  - &ignored-by-custom-installation
    when: { packaging: [custom] }
    why: the installation's own log configuration applies. Set `log4j.configuration` or `logback.configurationFile` instead

options:
  - name: log4j.configuration
    summary: Custom log4j configuration, which replaces the one that mesosc generates
    type: path
    file: true
    pattern: ^file:/
    expects: a URL such as file:///etc/log4j.properties
    extension: .properties
    systemProperty: log4j.configuration
    ineffective:
      - since: 3.8.0
        when: { packaging: [tarball, bigtop, container] }
        why: the server logs with logback. Set `logback.configurationFile` instead

  - name: log_dir
    summary: Directory for log files, in addition to standard output
    type: path
    pattern: ^[\w./-]+$
    expects: an absolute path of letters, digits, `_`, `-` and `.`
    systemProperty: zookeeper.log_dir
    ineffective:
      - *ignored-by-custom-installation
      - when: { packaging: [container] }
        why: the files would be deleted with the container. Docker stores the server's output
      - when: { option: log4j.configuration }
        why: "`log4j.configuration` determines where the server logs"
      - when: { option: logback.configurationFile }
        why: "`logback.configurationFile` determines where the server logs"

  - name: logback.configurationFile
    summary: Custom logback configuration, which replaces the one that mesosc generates
    type: path
    file: true
    extension: .xml
    since: 3.8.0
    systemProperty: logback.configurationFile
    ineffective:
      - when: { packaging: [debian, confluent, kafka] }
        why: the package logs with log4j. Set `log4j.configuration` instead

  - name: logging_level
    summary: Minimum severity of messages to log
    documentedAs: log_level
    type: string
    values: [TRACE, DEBUG, INFO, WARN, ERROR]
    default:
      - { value: INFO }
    systemProperty: zookeeper.logging_level
    ineffective:
      - *ignored-by-custom-installation
      - when: { option: log4j.configuration }
        why: "`log4j.configuration` determines what the server logs"
      - when: { option: logback.configurationFile }
        why: "`logback.configurationFile` determines what the server logs"
