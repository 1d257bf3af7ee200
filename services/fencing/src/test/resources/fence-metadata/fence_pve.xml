<!-- Names, types and actions from "fence_pve -o metadata", fence-agents 4.12.1. -->
<resource-agent name="fence_pve">
<parameter name="action" required="1"><content type="string" default="reboot"/></parameter>
<parameter name="ip" required="1" obsoletes="ipaddr"><content type="string"/></parameter>
<parameter name="ipaddr" required="1" deprecated="1"><content type="string"/></parameter>
<parameter name="ipport"><content type="integer" default="8006"/></parameter>
<parameter name="login" required="1" deprecated="1"><content type="string" default="root@pam"/></parameter>
<parameter name="method"><content type="select" default="onoff"><option value="onoff"/><option value="cycle"/></content></parameter>
<parameter name="passwd" deprecated="1"><content type="string"/></parameter>
<parameter name="passwd_script" deprecated="1"><content type="string"/></parameter>
<parameter name="password" obsoletes="passwd"><content type="string"/></parameter>
<parameter name="password_script" obsoletes="passwd_script"><content type="string"/></parameter>
<parameter name="plug" required="1" obsoletes="port"><content type="string"/></parameter>
<parameter name="port" required="1" deprecated="1"><content type="string"/></parameter>
<parameter name="ssl"><content type="boolean" default="1"/></parameter>
<parameter name="ssl_insecure"><content type="boolean"/></parameter>
<parameter name="ssl_secure"><content type="boolean"/></parameter>
<parameter name="username" required="1" obsoletes="login"><content type="string" default="root@pam"/></parameter>
<parameter name="pve_node"><content type="string"/></parameter>
<parameter name="pve_node_auto"><content type="boolean"/></parameter>
<parameter name="vmtype" required="1"><content type="string" default="qemu"/></parameter>
<parameter name="node_name" deprecated="1"><content type="string"/></parameter>
<parameter name="nodename" obsoletes="node_name"><content type="string"/></parameter>
<parameter name="quiet"><content type="boolean"/></parameter>
<parameter name="verbose"><content type="boolean"/></parameter>
<parameter name="verbose_level"><content type="integer"/></parameter>
<parameter name="debug" deprecated="1"><content type="string"/></parameter>
<parameter name="debug_file" obsoletes="debug"><content type="string"/></parameter>
<parameter name="version"><content type="boolean"/></parameter>
<parameter name="help"><content type="boolean"/></parameter>
<parameter name="plug_separator"><content type="string" default=","/></parameter>
<parameter name="separator"><content type="string" default=","/></parameter>
<parameter name="delay"><content type="second" default="0"/></parameter>
<parameter name="disable_timeout"><content type="string"/></parameter>
<parameter name="login_timeout"><content type="second" default="5"/></parameter>
<parameter name="power_timeout"><content type="second" default="20"/></parameter>
<parameter name="power_wait"><content type="second" default="0"/></parameter>
<parameter name="shell_timeout"><content type="second" default="3"/></parameter>
<parameter name="stonith_status_sleep"><content type="second" default="1"/></parameter>
<parameter name="retry_on"><content type="integer" default="1"/></parameter>
<parameter name="gnutlscli_path"><content type="string" default="/usr/bin/gnutls-cli"/></parameter>
<action name="on"/>
<action name="off"/>
<action name="reboot"/>
<action name="status"/>
<action name="list"/>
<action name="list-status"/>
<action name="monitor"/>
<action name="metadata"/>
<action name="manpage"/>
<action name="validate-all"/>
</resource-agent>
