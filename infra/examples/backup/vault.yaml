# A target: the place that backups go to. On each machine of the cluster, run:
#   holdfast backup target set vault.yaml
# This file holds secrets. Let only root read it, and keep a copy outside the cluster.
# Put a value with special characters (# : ! & and the like) in single quotes.

# What guests call it, as in "backup: {to: vault}". Optional: without it, the name of this file counts.
name: vault

# An append-only server for restic, with the login that it asks for. Each guest gets a repository below this address.
# In the login, write a percent sign as %25. Other characters may stand as they are.
# The absolute path of a folder works too, but a folder does not refuse to delete.
address: 'rest:https://node:change-this-login@vault.example:8000/'

# Encrypts the backups. Without it nobody can read them, you included. Make one with: openssl rand -hex 24
password: 'change-this-password'

# The certificate of the server or of its authority. Optional: without it, the system's authorities count.
# Give the PEM text, or the path of a PEM file, which starts at this file's folder unless it begins with /.
# The file that is installed on a node holds the text, so that one file is all that a restore needs.
# certificate: vault.pem

# The most that one backup sends in a second, at least 16KiB. Optional: without it, or with none, there is no limit.
uploadLimit: 20MiB
