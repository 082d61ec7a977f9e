/** Realistic office documents, for previews and screenshots. */
import { buffer } from "node:stream/consumers";
import PDFDocument from "pdfkit";

export function deedPdf(number: string, price = "$250,000"): Promise<Buffer> {
  const pdf = new PDFDocument({ size: "LETTER" }).font("Times-Roman");
  pdf.fontSize(30).text("Warranty Deed", { align: "center" });
  pdf.fontSize(18).text(`No. ${number}`, { align: "center" }).moveDown();
  pdf.text(`The grantor conveys and warrants to the grantee Lot 17 of Riverside Plat, for the sum of ${price}.`).end();
  return buffer(pdf);
}

export const seal = `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 48 48"><circle cx="24" cy="24" r="23" fill="#e5a000"/>
<circle cx="24" cy="24" r="18" fill="#fff"/><path d="m24 10 8 25-21-15h26L16 35z" fill="#162e51"/></svg>`;
