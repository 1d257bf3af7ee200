# How to cut the power of each node. Keep the levels that you have, and delete the rest.
#
#   holdfast fence secret bmc                  on each machine, for each secret that is named below
#   holdfast fence set fencing.yaml --check    changes nothing
#   holdfast fence set fencing.yaml
#   holdfast fence check
#   holdfast fence test a                      cuts the power of a, and switches it on again

# patience: 6s              # a suspect node that is silent for so long loses its power. Default: by profile
powerOnAfter: 30s           # it is switched on so long after its fence. never: it stays off
retest: first sunday 03:00  # the levels are tested again in January, April, July and October. Default: never

nodes:
  a:
    # IPMI. Always set cipher: 17, or 3 for an old BMC. Without it, each call can take 10 s longer.
    - name: bmc
      agent: fence_ipmilan
      options: {ip: 10.77.9.11, username: holdfast, lanplus: 1, cipher: 17, privlvl: operator}
      secrets: {password: bmc}

    # A switched PDU, by SNMP. It starts 1 s after the level before it. Only a PDU answers when the machine has lost its power.
    - name: pdu
      agent: fence_apc_snmp
      options:
        ip: 10.77.9.20
        snmp_version: 3
        username: holdfast
        snmp_sec_level: authPriv
        snmp_auth_prot: SHA
        snmp_priv_prot: AES
      secrets: {password: pdu-auth, snmp_priv_passwd: pdu-priv}
      outlets: [4, 12]      # every power supply of the machine
      timeout: 10s          # for one run of the agent. Default: 5s

  b:
    # Redfish. Remove ssl_insecure if the nodes trust the BMC's certificate.
    - name: bmc
      agent: fence_redfish
      options: {ip: 10.77.9.12, username: holdfast, systems_uri: /redfish/v1/Systems/1, ssl_insecure: 1}
      secrets: {password: bmc}
      timeout: 15s

  c:
    # The node is a virtual machine on Proxmox VE. Its outlet is its VM id.
    - name: pve
      agent: fence_pve
      options: {ip: 10.77.9.30, username: holdfast@pve, pve_node_auto: 1, ssl_insecure: 1}
      secrets: {password: pve}
      outlets: [103]
      timeout: 15s

    # The node is a virtual machine of libvirt, reached by ssh. Its outlet is the name of its domain.
    - name: libvirt
      agent: fence_virsh
      options: {ip: 10.77.9.31, username: holdfast, identity_file: /etc/holdfast/fence_ed25519}
      outlets: [node-c]
      timeout: 15s
