// An example certificate for 10.0.0.1 to 10.0.0.3, valid until the year 9999. Its private key is not a secret.

export const exampleCaCertificate = `-----BEGIN CERTIFICATE-----
MIIBUjCB+aADAgECAgEBMAoGCCqGSM49BAMCMBIxEDAOBgNVBAMMB2V4YW1wbGUw
IBcNMjAwMTAxMDAwMDAwWhgPOTk5OTEyMzEyMzU5NTlaMBIxEDAOBgNVBAMMB2V4
YW1wbGUwWTATBgcqhkjOPQIBBggqhkjOPQMBBwNCAAT9RqufCBB7P15fo7FX2711
sA83Ytaw7EBIWepnLua26gfWI8RU9JOabLD9oTFO8YwLauiQtW+VPDb9WPPArK4i
oz4wPDAbBgNVHREEFDAShwQKAAABhwQKAAAChwQKAAADMB0GA1UdDgQWBBQJp+SC
EGsj0YQfkJsAFFmk97jGkzAKBggqhkjOPQQDAgNIADBFAiEAk3fNtLCVuWqkbZCa
JnxWs3OEJ/rWpOwHWa76EBMUQYECICahf+/vWsWG21RYCiQoG9I88HrUB+HPFqwL
jLuvLODT
-----END CERTIFICATE-----
`;

export const exampleKeyStore = `-----BEGIN PRIVATE KEY-----
MIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQgopz+Ts+YdkDwHCBf
wxm99Nfg6QkYUVdCVpefNxE1Xv+hRANCAAT9RqufCBB7P15fo7FX2711sA83Ytaw
7EBIWepnLua26gfWI8RU9JOabLD9oTFO8YwLauiQtW+VPDb9WPPArK4i
-----END PRIVATE KEY-----
${exampleCaCertificate}`;

/** The certificate directory of the example cluster. */
export const exampleIssuedFiles = {
  "certs/c/ca.pem": exampleCaCertificate,
  "certs/c/nodes/m1.pem": exampleKeyStore,
  "certs/c/nodes/m2.pem": exampleKeyStore,
  "certs/c/nodes/m3.pem": exampleKeyStore,
};
