// Texts with and without passwords, for the compiler and the executor. `«…»` encloses each password.

export const certainPasswords: readonly string[] = [
  "FLAGS='-Da.keyStorePassword=«hunter2» -Xmx1g'",
  String.raw`export DB_PASSWORD='«it'\''s 2 words»'`,
  String.raw`Environment="DB_PASSWORD=«2 \"words\"»"`,
  'DB_PASSWORD   = "«Xk7;Qm2»"',
  '{"password": "«hunter2»", "port": 1}',
  String.raw`ARGS="{\"password\":\"«hunter2»\"}"`,
  "/bin/register --password «hunter2» --port 1",
  "curl -su admin:«hunter2» -H 'Authorization: Bearer «c0ffee»'",
  "https://«user:x@y»@host/path",
];

export const suspectedPasswords: readonly string[] = [
  'zk = "mesos:«x@y,z»@main"',
  'let url = "mesos:«x\\"y»@${name}/mesos"',
  String.raw`  user_kafka="«x\"y»";`,
  "-Djmxremote.pwd=«x» -Dsmtp.userPass=«y»",
  "-Djavax.net.ssl.trustStorePassword=«admin»",
  "DB_PASSWORD=«vault:db/main2»",
  "SECRET_KEY_BASE=«c0ffee» AWS_SECRET_ACCESS_KEY=«/Kx7/a9»",
  "aws secretsmanager get --secret «backup-2»",
  "--attributes=rack:r1;db_password:«hunter2»;zone:a",
  "keytool -list -storepass «hunter2»",
  "/bin/notify -u admin:«hunter2»",
  "curl -H 'X-Vault-Token: «c0ffee»' https://vault",
  '[{"key":"db_password","value":"«hunter2»"}]',
  "mysqldump -h db -P3306 -uroot -p«hunter2» app",
  "sshpass -p «hunter2» ssh vault; redis-cli -h db -a «hunter2» ping",
  "docker login -u ci -p «hunter2» registry",
  "zkCli.sh addauth digest app:«hunter2»",
  "DB_PW=«hunter2» ENCRYPTION_KEY=«c0ffee» DB_PASSWORD=«__PASSWORD1__»",
];

export const harmlessTexts: readonly string[] = [
  "systemctl --no-ask-password start x",
  "team:ops1@dc1/row2",
  'OWNER="team:ops1@dc1/row2" SASL="sasl:kafka@REALM" IMAGE="repo:v1@sha256:c0ffee" REMOTE="git@host:a/b"',
  "docker run -u nobody:nogroup --user 1000:1000 curlimages/curl",
  "upload --credentials creds.json --token @token.txt --secret ~/.secret --password %d/db",
  "--credentials=file:///etc/mesos/credentials",
  "docker login --password-stdin registry2 --token-ttl 1h",
  "docker run registry/token:v2 --add-host token:8080",
  "LoadCredential=db:/etc/credstore/db",
  "psql --no-password db2",
  "gh auth login --with-token <x",
  "/bin/register --ask-password --user 1000:1000",
  "password='' passwordPath=password PASSWORD_FILE=pw2 TOKEN_URL=https://sso ASK_PASSWORD=no BYPASS=lan",
  "PASS_COUNT=300 TOKEN_BUCKET_RATE=5000 TOKEN_REFRESH_MINUTES=120 -Dtoken.limit=1000",
  "-Djavax.net.ssl.trustStorePassword=changeit",
  'export USER_AGENT="backup 2"',
  'PGPASSWORD=$PASSWORD; curl -u "admin:${PW}" ftp://backup:$PW@vault --token "$(cat /etc/t)"',
  'let password = secret("env:PASSWORD")  http_credentials = "admin:${password}"  credentials = [{',
  "token=(secret env:TOKEN) password=(secret #1a2b) -Xmx1g",
  "zk://(secret env:A)@host:2181/mesos",
  "ssh://git@host:22/path https://host:8443?to=ops@example.com",
  "curl https://$USER:$PW@vault -u admin:$pw1 docker://zookeeper:3.9@sha256:c0ffee",
  "openssl enc -pass env:KEY1; openssl enc -pass stdin; rsync -u vault1:/data .",
  "PWD=/srv HASH_PASSWORD=sha256 ROTATE_PASSWORD=30d SSH_ASKPASS=ssh-askpass VAULT_TOKEN_ROLE=zk",
  "mysql -p app; sudo -u mysql cp -pr a b; mysql -V && mkdir -pv a; sshpass -f pw ssh -p 2222 vault",
];

/** The text without its marks, and the same text with `(secret)` for each password. */
export function unmarked(marked: string): readonly [text: string, masked: string] {
  return [marked.replaceAll(/[«»]/g, ""), marked.replaceAll(/«.*?»/g, "(secret)")];
}
