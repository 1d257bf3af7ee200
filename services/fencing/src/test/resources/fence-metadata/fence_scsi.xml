<!-- Names, types and actions from "fence_scsi -o metadata", fence-agents 4.12.1. -->
<resource-agent name="fence_scsi">
<parameter name="action" required="1"><content type="string" default="off"/></parameter>
<parameter name="aptpl"><content type="boolean"/></parameter>
<parameter name="devices"><content type="string"/></parameter>
<parameter name="key"><content type="string"/></parameter>
<parameter name="plug" required="1" obsoletes="port"><content type="string"/></parameter>
<parameter name="port" required="1" deprecated="1"><content type="string"/></parameter>
<parameter name="readonly"><content type="boolean"/></parameter>
<parameter name="suppress-errors" deprecated="1"><content type="boolean"/></parameter>
<parameter name="suppress_errors" obsoletes="suppress-errors"><content type="boolean"/></parameter>
<parameter name="logfile"><content type="string"/></parameter>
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
<parameter name="power_timeout"><content type="second" default="20"/></parameter>
<parameter name="power_wait"><content type="second" default="0"/></parameter>
<parameter name="shell_timeout"><content type="second" default="3"/></parameter>
<parameter name="stonith_status_sleep"><content type="second" default="1"/></parameter>
<parameter name="retry_on"><content type="integer" default="1"/></parameter>
<parameter name="corosync_cmap_path"><content type="string" default="/usr/sbin/corosync-cmapctl"/></parameter>
<parameter name="key_value"><content type="string" default="id"/></parameter>
<parameter name="sg_persist_path"><content type="string" default="/usr/bin/sg_persist"/></parameter>
<parameter name="sg_turs_path"><content type="string" default="/usr/bin/sg_turs"/></parameter>
<parameter name="vgs_path"><content type="string" default="/sbin/vgs"/></parameter>
<action name="on"/>
<action name="off"/>
<action name="status"/>
<action name="monitor"/>
<action name="metadata"/>
<action name="manpage"/>
<action name="validate-all"/>
</resource-agent>
