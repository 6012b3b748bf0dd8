<?xml version="1.0" encoding="UTF-8"?>
<Document xmlns="urn:iso:std:iso:20022:tech:xsd:pain.001.001.09">
  <CstmrCdtTrfInitn>
    <GrpHdr>
      <MsgId>RENT-20270110-1</MsgId>
      <CreDtTm>2027-01-10T07:08:46Z</CreDtTm>
      <NbOfTxs>2</NbOfTxs>
      <CtrlSum>3.00</CtrlSum>
      <InitgPty>
        <Nm>Example Ltd</Nm>
      </InitgPty>
    </GrpHdr>
    <PmtInf>
      <PmtInfId>RENT-20270110-1</PmtInfId>
      <PmtMtd>TRF</PmtMtd>
      <BtchBookg>false</BtchBookg>
      <NbOfTxs>2</NbOfTxs>
      <CtrlSum>3.00</CtrlSum>
      <PmtTpInf>
        <SvcLvl>
          <Cd>SEPA</Cd>
        </SvcLvl>
      </PmtTpInf>
      <ReqdExctnDt>
        <Dt>2027-01-11</Dt>
      </ReqdExctnDt>
      <Dbtr>
        <Nm>Example Ltd</Nm>
      </Dbtr>
      <DbtrAcct>
        <Id>
          <IBAN>DE02120300000000202051</IBAN>
        </Id>
      </DbtrAcct>
      <DbtrAgt>
        <FinInstnId>
          <BICFI>BYLADEM1</BICFI>
        </FinInstnId>
      </DbtrAgt>
      <ChrgBr>SLEV</ChrgBr>
      <CdtTrfTxInf>
        <PmtId>
          <EndToEndId>32c5cdb157b1020324b27ca2d9dd81bd</EndToEndId>
        </PmtId>
        <Amt>
          <InstdAmt Ccy="EUR">1.00</InstdAmt>
        </Amt>
        <Cdtr>
          <Nm>Ann Example</Nm>
        </Cdtr>
        <CdtrAcct>
          <Id>
            <IBAN>FR7630006000011234567890189</IBAN>
          </Id>
        </CdtrAcct>
        <RmtInf>
          <Ustrd>Rent</Ustrd>
        </RmtInf>
      </CdtTrfTxInf>
      <CdtTrfTxInf>
        <PmtId>
          <EndToEndId>b274615978e1dc125ab72db9a5d5c0db</EndToEndId>
        </PmtId>
        <Amt>
          <InstdAmt Ccy="EUR">2.00</InstdAmt>
        </Amt>
        <Cdtr>
          <Nm>Ann Example</Nm>
        </Cdtr>
        <CdtrAcct>
          <Id>
            <IBAN>FR7630006000011234567890189</IBAN>
          </Id>
        </CdtrAcct>
        <RmtInf>
          <Ustrd>Rent</Ustrd>
        </RmtInf>
      </CdtTrfTxInf>
    </PmtInf>
  </CstmrCdtTrfInitn>
</Document>
