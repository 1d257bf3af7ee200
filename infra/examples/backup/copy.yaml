# Where a backup target keeps its off-site copy. It belongs at /etc/holdfast-backup/copy.yaml on the target, and on no node.
# This file holds a secret. Let only root read it, and keep a copy outside the cluster and the target.
# Put a value with special characters (# : ! & and the like) in single quotes.

# https://HOST/BUCKET, perhaps with a path. The bucket must have object lock. Give each target a bucket or path of its own.
# The absolute path of a folder works too. It has no locks, and needs no region and no keys.
address: https://s3.example/clinic-backups

# The bucket's region. Optional: the default is us-east-1, which MinIO takes too.
region: eu-central-1

# The key for this bucket. No other key is ever looked for.
accessKey: 'change-this-key'
secretKey: 'change-this-secret'

# How long each copy stays and is locked, at most 366d. Optional: the default is 30d.
# Nobody can shorten a lock, so you pay for the space until it ends.
keep: 30d

# The certificate of the server or of its authority, as PEM text or as the path of a PEM file.
# Optional: without it, the public authorities that Java knows count.
# certificate: s3.pem
