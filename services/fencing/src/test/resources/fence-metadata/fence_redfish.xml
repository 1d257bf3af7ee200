<!-- Names, types and actions from "fence_redfish -o metadata", fence-agents 4.12.1. -->
<resource-agent name="fence_redfish">
<parameter name="action" required="1"><content type="string" default="reboot"/></parameter>
<parameter name="ip" obsoletes="ipaddr"><content type="string"/></parameter>
<parameter name="ipaddr" deprecated="1"><content type="string"/></parameter>
<parameter name="ipport"><content type="integer" default="443"/></parameter>
<parameter name="login" required="1" deprecated="1"><content type="string"/></parameter>
<parameter name="passwd" deprecated="1"><content type="string"/></parameter>
<parameter name="passwd_script" deprecated="1"><content type="string"/></parameter>
<parameter name="password" obsoletes="passwd"><content type="string"/></parameter>
<parameter name="password_script" obsoletes="passwd_script"><content type="string"/></parameter>
<parameter name="plug" obsoletes="port"><content type="string"/></parameter>
<parameter name="port" deprecated="1"><content type="string"/></parameter>
<parameter name="redfish-uri" deprecated="1"><content type="string" default="/redfish/v1"/></parameter>
<parameter name="redfish_uri" obsoletes="redfish-uri"><content type="string" default="/redfish/v1"/></parameter>
<parameter name="ssl"><content type="boolean" default="1"/></parameter>
<parameter name="ssl_insecure"><content type="boolean"/></parameter>
<parameter name="ssl_secure"><content type="boolean"/></parameter>
<parameter name="systems-uri" deprecated="1"><content type="string"/></parameter>
<parameter name="systems_uri" obsoletes="systems-uri"><content type="string"/></parameter>
<parameter name="username" required="1" obsoletes="login"><content type="string"/></parameter>
<parameter name="quiet"><content type="boolean"/></parameter>
<parameter name="verbose"><content type="boolean"/></parameter>
<parameter name="verbose_level"><content type="integer"/></parameter>
<parameter name="debug" deprecated="1"><content type="string"/></parameter>
<parameter name="debug_file" obsoletes="debug"><content type="string"/></parameter>
<parameter name="version"><content type="boolean"/></parameter>
<parameter name="help"><content type="boolean"/></parameter>
<parameter name="plug_separator"><content type="string" default=","/></parameter>
<parameter name="delay"><content type="second" default="0"/></parameter>
<parameter name="disable_timeout"><content type="string"/></parameter>
<parameter name="login_timeout"><content type="second" default="5"/></parameter>
<parameter name="port_as_ip"><content type="boolean"/></parameter>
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
<action name="monitor"/>
<action name="metadata"/>
<action name="manpage"/>
<action name="validate-all"/>
<action name="diag"/>
</resource-agent>
