/** The ways in which servers and their tools print a secret. `§` stands for it. */

export const PRINTED_SECRETS: readonly string[] = [
  // Any program
  "dbpass=§ dbuser=a",
  "VAULT_DEV_ROOT_TOKEN_ID=§",
  "curl -s -uroot:§ http://a:2379/version",
  "<user>a</user><password>§</password>",
  'acl { tokens { agent = "§" default = "§" } }',
  '[["Accept","*/*"],["Authorization","§"],["X-Api-Key", "§"]]',
  '{"secret":{"value":"§"}}',
  '{"name":"API_TOKEN","value":"§"}',
  // etcd
  "authenticate:<name:root simple_token:§>",
  "authorized root, token is §",
  "invalid auth token: §",
  'auth_user_add:<name:"root" password:"§" >',
  "etcdctl --user root:§ member list",
  "ETCD_ROOT_PASSWORD=§",
  "https://discovery.etcd.io/§",
  // Consul, Vault and Nomad
  "consul agent -encrypt=§ -server",
  "consul agent -encrypt § -server",
  '["consul","agent","-encrypt","§"]',
  "url=/v1/kv/a?token=§&stale",
  "provider=aws secret_access_key=§ region=eu-west-1",
  "X-Consul-Token: §",
  "map[X-Vault-Token:[§]]",
  '{"X-Nomad-Token":["§"]}',
  "Unseal Key 1: §",
  "Root Token: §",
  "SecretID:     §",
  "Secret ID    = §",
  // NATS
  "nats-route://ruser:§@10.0.0.2:6222",
  "nats://§@10.0.0.2:4222",
  'CONNECT {"user":"a","pass":"§","auth_token":"§"}',
  "nats-server --auth § -js",
  // RabbitMQ
  '<<"amqp://guest:§@localhost:5672">>',
  '[{password,"§"},{verify,verify_peer}]',
  '{<<"authorization">>,<<"§">>}',
  '{amqp_params_network,<<"guest">>,<<"§">>,<<"/">>}',
  "beam.smp -setcookie § -noshell",
  "cookie hash    : §",
  // Kafka
  'PlainLoginModule required username="a" password="§";',
  "ssl.keystore.password = §",
  // k3s
  "k3s server --token § --etcd-s3-secret-key=§",
  "--datastore-endpoint=mysql://k3s:§@tcp(10.0.0.9:3306)/k3s",
  `K10${"0a".repeat(32)}::§`,
  // Any program
  "Get http://10.0.0.9/join?peer=https%3A%2F%2Froot%3A§%4010.0.0.8: EOF",
  "PUT /api/parameters?uri=amqp%253a%252f%252fguest%253a§%2540mq%253a5672 failed",
  "-pool-password '§'",
  "Authorization: Bearer §",
  "Proxy-Authorization: Basic §",
  "Cookie: §",
  "https://s3.example/b?X-Amz-Signature=§&api_key=§",
];
