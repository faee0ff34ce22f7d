# The package of each command that mesosc's scripts need. All platforms use these names. After a change, run `npm run generate`.
cmp: diffutils
find: findutils
flock: util-linux
gzip: gzip
nft: nftables
openssl: openssl
tar: tar
