<!-- Names, types and actions from "fence_kdump -o metadata", fence-agents 4.12.1. -->
<resource-agent name="fence_kdump">
<parameter name="nodename"><content type="string"/></parameter>
<parameter name="ipport"><content type="string" default="7410"/></parameter>
<parameter name="family"><content type="string" default="auto"/></parameter>
<parameter name="action"><content type="string" default="off"/></parameter>
<parameter name="timeout"><content type="string" default="60"/></parameter>
<parameter name="verbose"><content type="boolean"/></parameter>
<parameter name="version"><content type="boolean"/></parameter>
<parameter name="usage"><content type="boolean"/></parameter>
<action name="off"/>
<action name="monitor"/>
<action name="metadata"/>
<action name="validate-all"/>
</resource-agent>
