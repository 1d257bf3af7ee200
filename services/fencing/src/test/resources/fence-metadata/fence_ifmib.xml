<!-- Names, types and actions from "fence_ifmib -o metadata", fence-agents 4.12.1. -->
<resource-agent name="fence_ifmib">
<parameter name="action" required="1"><content type="string" default="off"/></parameter>
<parameter name="community"><content type="string"/></parameter>
<parameter name="ip" required="1" obsoletes="ipaddr"><content type="string"/></parameter>
<parameter name="ipaddr" required="1" deprecated="1"><content type="string"/></parameter>
<parameter name="ipport"><content type="integer" default="161"/></parameter>
<parameter name="login" deprecated="1"><content type="string"/></parameter>
<parameter name="passwd" deprecated="1"><content type="string"/></parameter>
<parameter name="passwd_script" deprecated="1"><content type="string"/></parameter>
<parameter name="password" obsoletes="passwd"><content type="string"/></parameter>
<parameter name="password_script" obsoletes="passwd_script"><content type="string"/></parameter>
<parameter name="plug" required="1" obsoletes="port"><content type="string"/></parameter>
<parameter name="port" required="1" deprecated="1"><content type="string"/></parameter>
<parameter name="snmp_auth_prot"><content type="select"><option value="MD5"/><option value="SHA"/></content></parameter>
<parameter name="snmp_priv_passwd"><content type="string"/></parameter>
<parameter name="snmp_priv_passwd_script"><content type="string"/></parameter>
<parameter name="snmp_priv_prot"><content type="select"><option value="DES"/><option value="AES"/></content></parameter>
<parameter name="snmp_sec_level"><content type="select"><option value="noAuthNoPriv"/><option value="authNoPriv"/><option value="authPriv"/></content></parameter>
<parameter name="snmp_version"><content type="select" default="2c"><option value="1"/><option value="2c"/><option value="3"/></content></parameter>
<parameter name="username" obsoletes="login"><content type="string"/></parameter>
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
<parameter name="snmpget_path"><content type="string" default="/usr/bin/snmpget"/></parameter>
<parameter name="snmpset_path"><content type="string" default="/usr/bin/snmpset"/></parameter>
<parameter name="snmpwalk_path"><content type="string" default="/usr/bin/snmpwalk"/></parameter>
<action name="on"/>
<action name="off"/>
<action name="status"/>
<action name="list"/>
<action name="list-status"/>
<action name="monitor"/>
<action name="metadata"/>
<action name="manpage"/>
<action name="validate-all"/>
</resource-agent>
