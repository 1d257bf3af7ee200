package dev.holdfast.debian;

import java.util.List;
import org.cyclonedx.Version;
import org.cyclonedx.exception.GeneratorException;
import org.cyclonedx.generators.BomGeneratorFactory;
import org.cyclonedx.model.Bom;
import org.cyclonedx.model.Component;
import org.cyclonedx.model.Evidence;
import org.cyclonedx.model.License;
import org.cyclonedx.model.LicenseChoice;
import org.cyclonedx.model.Metadata;
import org.cyclonedx.model.component.evidence.Occurrence;

/** The list of the works in a package, in CycloneDX. */
final class BillOfMaterials {

    private BillOfMaterials() {}

    static String of(String release, List<Work> works) throws GeneratorException {
        Component holdfast = new Component();
        holdfast.setType(Component.Type.APPLICATION);
        holdfast.setName("holdfast");
        holdfast.setVersion(release);
        Metadata metadata = new Metadata();
        metadata.setComponent(holdfast);
        Bom bom = new Bom();
        bom.setMetadata(metadata);
        bom.setComponents(works.stream().map(BillOfMaterials::component).toList());
        return BomGeneratorFactory.createJson(Version.VERSION_16, bom).toJsonString(true) + "\n";
    }

    private static Component component(Work work) {
        Component component = new Component();
        component.setType(Component.Type.LIBRARY);
        component.setBomRef(work.location());
        component.setName(work.name());
        component.setPurl(work.purlWithVersion());
        work.group().ifPresent(component::setGroup);
        work.version().ifPresent(component::setVersion);
        work.copyright().ifPresent(component::setCopyright);

        LicenseChoice licences = new LicenseChoice();
        for (String identifier : work.licences()) {
            License licence = new License();
            licence.setId(identifier);
            licences.addLicense(licence);
        }
        component.setLicenses(licences);

        Occurrence place = new Occurrence();
        place.setLocation(work.location());
        Evidence evidence = new Evidence();
        evidence.addOccurrence(place);
        component.setEvidence(evidence);
        return component;
    }
}
