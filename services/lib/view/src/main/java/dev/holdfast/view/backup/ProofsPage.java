package dev.holdfast.view.backup;

import dev.holdfast.view.receipt.ReceiptPage;
import dev.holdfast.view.receipt.Sheet;

/** Every proof of a period as a page to be printed on A4: one file that loads nothing and runs nothing. All values are escaped. */
public final class ProofsPage {

    /** A longer one gets a line of its own. */
    static final int SHORT_DETAIL = 40;

    private static final String STYLE = """
            body { overflow-wrap: break-word }
            h2, td.text, .names { overflow-wrap: anywhere }
            .receipts { font-size: 8.5pt }
            .receipts tbody { break-inside: avoid; border-bottom: .2mm solid #ccc }
            .receipts td { padding-top: .5mm; padding-bottom: .5mm; border: 0 }
            .receipts td.text { width: 30% }
            .one { white-space: nowrap }
            .failed { background: #fcebea }
            .failed .verdict, td.bad { font-weight: bold; color: #a01810 }
            th.n { white-space: normal }
            th { vertical-align: bottom }
            a { color: inherit }
            @media screen and (max-width: 720px) {
              body { padding: 4mm }
              .big { gap: 4mm }
              .big b { font-size: 17pt }
              th, td { padding-right: 1.5mm }
              .summary { font-size: 8.5pt }
              .summary th { font-size: 6.5pt }
              .summary td:first-child { overflow-wrap: anywhere; min-width: 16mm }
              .summary .one { white-space: normal }
              .summary td.n { white-space: normal }
              .receipts thead { display: none }
              .receipts tr { display: flex; flex-wrap: wrap; padding: 1mm 0 }
              .receipts td { padding: 0 2.5mm 0 0 }
              .receipts td.text { width: 100% }
              .receipts td[data-name]::before { content: attr(data-name) " "; color: #444 }
            }
            """;

    private ProofsPage() {}

    /** The whole file. */
    public static String of(ProofReport report) {
        return Sheet.render("backup/proofs.jte", report);
    }

    /** The exact text of the page's only style element. */
    public static String style() {
        return ReceiptPage.style() + STYLE;
    }
}
