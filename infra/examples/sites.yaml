# The clusters that 'holdfast console --sites sites.yaml' shows on one page; at most 20. See docs/console.md#all-sites-on-one-page.
# Paths are relative to this file.
sites:
  # A folder with a copy of the site's cluster.yaml. With access control it also holds security/authority.pem
  # and security/auditor.password.
  - label: Main clinic
    cluster: main
    timeZone: Europe/Lisbon
    console: https://main.example.org:8443

  # A login of its own: 'holdfast security user add' makes one at that site.
  - label: Island clinic
    cluster: island/cluster.yaml
    user: nightshift
    passwordFile: island/nightshift.password
    timeZone: Atlantic/Azores
    console: https://island.example.org:8443
