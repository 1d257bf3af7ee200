# Who gets the cluster's alerts. Give email, webhook or both. Then run:
#
#   ./holdfast alerts set alerts.yaml
#   ./holdfast alerts test
#
# A path that does not begin with / is inside the node's folder. Put passwords and URLs in single quotes.

email:
  host: mail.example.org
  # starttls (the default), tls or none. The server's certificate and host name are always checked.
  security: starttls
  # Default: 587 for starttls, 465 for tls, 25 for none.
  port: 587
  # Only if the server's certificate comes from your own authority:
  # caFile: /etc/ssl/own-authority.pem

  # Leave out both if the server needs no login.
  user: holdfast
  password: 'replace this'
  # Or a file on each node, with the password on its first line:
  # passwordFile: /etc/holdfast/smtp-password

  from: holdfast@example.org
  # At most 20.
  to: [nightshift@example.org, it@example.org]

# Gets a POST with JSON. Slack and Mattermost show its field "text".
# webhook:
#   url: 'https://chat.example.org/hooks/replace-this'
#   # Or: urlFile: /etc/holdfast/webhook-url
#   # caFile: /etc/ssl/own-authority.pem

# A link at the end of each message.
# console: https://console.example.org:8443/

# Each voter calls this URL every 5 minutes while the cluster decides. Have the service behind it tell you when the calls stop.
# deadManSwitch:
#   url: 'https://monitor.example.org/ping/replace-this'

# How long a voter is without a quorum before it reports that by itself: 10s to 1h.
# noQuorumAfter: 2m
