package dev.holdfast.fencing.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.core.fence.LevelSteps.Action;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FenceAgentCatalogTest {

    @TempDir
    Path folder;

    @Test
    void metadataNamesOptionsTheirOldNamesAndActions() {
        AgentMetadata metadata = AgentMetadata.parse(ScriptAgent.METADATA);
        assertThat(metadata.actions()).containsOnly("off", "status");
        assertThat(metadata.currentName("ipaddr")).isEqualTo("ip");
        assertThat(metadata.parameters().get("ip").required()).isTrue();
        assertThat(metadata.parameters().get("method"))
                .isEqualTo(new AgentMetadata.Parameter(
                        "method", false, "select", List.of("onoff", "cycle"), "onoff", "", false));
    }

    @Test
    void metadataWithADocumentTypeOrOfSomethingElseIsRefused() {
        for (String xml : List.of(
                "<!DOCTYPE a [<!ENTITY b 'c'>]><resource-agent name='&b;'/>", "<html/>", "usage: fence_script", "")) {
            assertThatThrownBy(() -> AgentMetadata.parse(xml)).hasMessageStartingWith("its metadata ");
        }
    }

    @Test
    void aToolThatTheAgentNeedsIsNamed() throws Exception {
        ScriptAgent agent = new ScriptAgent(folder);
        String tool = folder.resolve("bin/ipmitool").toString();
        String paths = "<parameter name='ipmitool_path'><content default='%s'/></parameter>"
                + "<parameter name='sudo_path'><content default='%<s-sudo'/></parameter></parameters>";
        AgentDevices devices =
                agent.install(ScriptAgent.METADATA.replace("</parameters>", paths.formatted(tool)), "exit 1");

        assertThat(InstalledAgent.parse(agent.shelf().installed("fence_script").text())
                        .missingTools(Map.of()))
                .containsExactly(tool);
        assertThat(devices.ask(ScriptAgent.level(Map.of(), Duration.ofMinutes(1)), Action.STATUS, "")
                        .detail())
                .isEqualTo("fence_script needs " + tool + ": install it");
    }

    @Test
    void anAgentIsAskedAgainOnlyWhenItsFileHasChanged() throws Exception {
        ScriptAgent agent = new ScriptAgent(folder);
        agent.install("");
        FenceAgentCatalog shelf = agent.shelf();
        shelf.installed("fence_script");
        Files.writeString(folder.resolve("metadata"), "broken");
        assertThat(shelf.installed("fence_script").metadata().knows("ip")).isTrue();

        Files.setLastModifiedTime(folder.resolve("fence_script"), FileTime.fromMillis(0));
        assertThatThrownBy(() -> shelf.installed("fence_script")).hasMessageStartingWith("fence_script cannot be used");
    }

    @Test
    void noOtherProgramIsRunAsAnAgent() {
        FenceAgentCatalog shelf = new ScriptAgent(folder).shelf();
        assertThatThrownBy(() -> shelf.installed("fence_ipmilan"))
                .hasMessage("fence_ipmilan is not installed: apt install fence-agents");
        for (String name : List.of("true", "fence_x/../true", "fence_virtd")) {
            assertThatThrownBy(() -> shelf.installed(name))
                    .hasMessageStartingWith("that is not the name of a fence agent");
        }
    }

    @Test
    void aGuidThatManyBoardsHaveNamesNoMachine() {
        assertThat(BmcGuid.parse("System GUID   : A1234567-89ab-cdef-a123-456789abcdef\nGUID Encoding : IPMI\n"))
                .contains("a123456789abcdefa123456789abcdef");
        assertThat(BmcGuid.parse("System GUID  : 00000000-0000-0000-0000-000000000000\n"))
                .isEmpty();
        assertThat(BmcGuid.parse("System GUID  : 03000200-0400-0500-0006-000700080009\n"))
                .isEmpty();
    }
}
