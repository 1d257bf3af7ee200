<!-- Names, types and actions from "fence_idrac -o metadata", fence-agents 4.12.1. -->
<resource-agent name="fence_idrac">
<parameter name="action" required="1"><content type="string" default="reboot"/></parameter>
<parameter name="auth"><content type="select"><option value="md5"/><option value="password"/><option value="none"/></content></parameter>
<parameter name="cipher"><content type="string"/></parameter>
<parameter name="hexadecimal_kg"><content type="string"/></parameter>
<parameter name="ip" obsoletes="ipaddr"><content type="string"/></parameter>
<parameter name="ipaddr" deprecated="1"><content type="string"/></parameter>
<parameter name="ipport"><content type="integer" default="623"/></parameter>
<parameter name="lanplus"><content type="boolean" default="0"/></parameter>
<parameter name="login" deprecated="1"><content type="string"/></parameter>
<parameter name="method"><content type="select" default="onoff"><option value="onoff"/><option value="cycle"/></content></parameter>
<parameter name="passwd" deprecated="1"><content type="string"/></parameter>
<parameter name="passwd_script" deprecated="1"><content type="string"/></parameter>
<parameter name="password" obsoletes="passwd"><content type="string"/></parameter>
<parameter name="password_script" obsoletes="passwd_script"><content type="string"/></parameter>
<parameter name="plug" obsoletes="port"><content type="string"/></parameter>
<parameter name="port" deprecated="1"><content type="string"/></parameter>
<parameter name="privlvl"><content type="select" default="administrator"><option value="callback"/><option value="user"/><option value="operator"/><option value="administrator"/></content></parameter>
<parameter name="target"><content type="string"/></parameter>
<parameter name="username" obsoletes="login"><content type="string"/></parameter>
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
<parameter name="ipmitool_path"><content type="string" default="/usr/bin/ipmitool"/></parameter>
<parameter name="login_timeout"><content type="second" default="5"/></parameter>
<parameter name="port_as_ip"><content type="boolean"/></parameter>
<parameter name="power_timeout"><content type="second" default="20"/></parameter>
<parameter name="power_wait"><content type="second" default="2"/></parameter>
<parameter name="shell_timeout"><content type="second" default="3"/></parameter>
<parameter name="stonith_status_sleep"><content type="second" default="1"/></parameter>
<parameter name="ipmitool_timeout"><content type="string" default="2"/></parameter>
<parameter name="retry_on"><content type="integer" default="1"/></parameter>
<parameter name="sudo" deprecated="1"><content type="boolean"/></parameter>
<parameter name="use_sudo" obsoletes="sudo"><content type="boolean"/></parameter>
<parameter name="sudo_path"><content type="string" default="/usr/bin/sudo"/></parameter>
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
