<!-- Names, types and actions from "fence_virsh -o metadata", fence-agents 4.12.1. -->
<resource-agent name="fence_virsh">
<parameter name="action" required="1"><content type="string" default="reboot"/></parameter>
<parameter name="cmd_prompt" deprecated="1"><content type="string" default="['\\[EXPECT\\]#']"/></parameter>
<parameter name="command_prompt" obsoletes="cmd_prompt"><content type="string" default="['\\[EXPECT\\]#']"/></parameter>
<parameter name="identity_file"><content type="string"/></parameter>
<parameter name="inet4_only"><content type="boolean"/></parameter>
<parameter name="inet6_only"><content type="boolean"/></parameter>
<parameter name="ip" required="1" obsoletes="ipaddr"><content type="string"/></parameter>
<parameter name="ipaddr" required="1" deprecated="1"><content type="string"/></parameter>
<parameter name="ipport"><content type="integer" default="22"/></parameter>
<parameter name="login" required="1" deprecated="1"><content type="string"/></parameter>
<parameter name="passwd" deprecated="1"><content type="string"/></parameter>
<parameter name="passwd_script" deprecated="1"><content type="string"/></parameter>
<parameter name="password" obsoletes="passwd"><content type="string"/></parameter>
<parameter name="password_script" obsoletes="passwd_script"><content type="string"/></parameter>
<parameter name="plug" required="1" obsoletes="port"><content type="string"/></parameter>
<parameter name="port" required="1" deprecated="1"><content type="string"/></parameter>
<parameter name="secure" deprecated="1"><content type="boolean" default="1"/></parameter>
<parameter name="ssh" obsoletes="secure"><content type="boolean" default="1"/></parameter>
<parameter name="ssh_options"><content type="string" default="-t '/bin/bash -c &quot;PS1=\\[EXPECT\\]# /bin/bash --noprofile --norc&quot;'"/></parameter>
<parameter name="username" required="1" obsoletes="login"><content type="string"/></parameter>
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
<parameter name="missing_as_off"><content type="boolean"/></parameter>
<parameter name="power_timeout"><content type="second" default="20"/></parameter>
<parameter name="power_wait"><content type="second" default="0"/></parameter>
<parameter name="shell_timeout"><content type="second" default="3"/></parameter>
<parameter name="stonith_status_sleep"><content type="second" default="1"/></parameter>
<parameter name="retry_on"><content type="integer" default="1"/></parameter>
<parameter name="sudo" deprecated="1"><content type="boolean"/></parameter>
<parameter name="use_sudo" obsoletes="sudo"><content type="boolean"/></parameter>
<parameter name="ssh_path"><content type="string" default="/usr/bin/ssh"/></parameter>
<parameter name="sudo_path"><content type="string" default="/usr/bin/sudo"/></parameter>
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
