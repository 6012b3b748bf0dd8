<?xml version="1.0" encoding="UTF-8"?>
<Document xmlns="urn:iso:std:iso:20022:tech:xsd:camt.053.001.08">
<BkToCstmrStmt><GrpHdr><MsgId>M1</MsgId><CreDtTm>2026-03-02T23:00:00Z</CreDtTm></GrpHdr>
<Stmt><Id>S1</Id><CreDtTm>2026-03-02T23:00:00Z</CreDtTm><Acct><Id><Othr><Id>00987654321</Id></Othr></Id></Acct>
<Bal><Tp><CdOrPrtry><Cd>OPBD</Cd></CdOrPrtry></Tp><Amt Ccy="COP">10.00</Amt><CdtDbtInd>DBIT</CdtDbtInd><Dt><Dt>2026-03-02</Dt></Dt></Bal>
<Bal><Tp><CdOrPrtry><Cd>CLBD</Cd></CdOrPrtry></Tp><Amt Ccy="COP">886.19</Amt><CdtDbtInd>CRDT</CdtDbtInd><Dt><Dt>2026-03-02</Dt></Dt></Bal>
<Ntry><Amt Ccy="COP">1000.29</Amt><CdtDbtInd>CRDT</CdtDbtInd><Sts><Cd>BOOK</Cd></Sts><AcctSvcrRef>B1</AcctSvcrRef><BkTxCd/>
  <NtryDtls><TxDtls><Refs><AcctSvcrRef>T1</AcctSvcrRef></Refs><RmtInf><Ustrd>not RF74000000001</Ustrd><Strd><CdtrRefInf><Ref>RF18123456789</Ref></CdtrRefInf></Strd></RmtInf></TxDtls></NtryDtls></Ntry>
<Ntry><Amt Ccy="COP">300.3</Amt><CdtDbtInd>DBIT</CdtDbtInd><Sts><Cd>BOOK</Cd></Sts><AcctSvcrRef>B2</AcctSvcrRef><BkTxCd/><NtryDtls>
  <TxDtls><Refs><AcctSvcrRef>T2</AcctSvcrRef><EndToEndId>0123456789ABCDEF0123456789ABCDEF</EndToEndId></Refs><Amt Ccy="COP">100.10</Amt></TxDtls>
  <TxDtls><Amt Ccy="COP">200.20</Amt><RmtInf><Ustrd>pago fedcba9876543210</Ustrd><Ustrd>fedcba9876543210</Ustrd></RmtInf></TxDtls></NtryDtls></Ntry>
<Ntry><Amt Ccy="COP">200.20000</Amt><CdtDbtInd>CRDT</CdtDbtInd><Sts><Cd>BOOK</Cd></Sts><AcctSvcrRef>B3</AcctSvcrRef><BkTxCd/>
  <NtryDtls><TxDtls><Refs><EndToEndId>fedcba9876543210fedcba9876543210</EndToEndId></Refs><RtrInf><Rsn><Cd>AC04</Cd></Rsn><AddtlInf>Muñoz cerró</AddtlInf></RtrInf></TxDtls></NtryDtls></Ntry>
<Ntry><Amt Ccy="COP">7</Amt><CdtDbtInd>CRDT</CdtDbtInd><Sts><Cd>BOOK</Cd></Sts><AcctSvcrRef>B4</AcctSvcrRef><BkTxCd/><AddtlNtryInf>rf18 1234 5678 9</AddtlNtryInf></Ntry>
<Ntry><Amt Ccy="COP">7</Amt><CdtDbtInd>DBIT</CdtDbtInd><RvslInd>true</RvslInd><Sts><Cd>BOOK</Cd></Sts><AcctSvcrRef>B4</AcctSvcrRef><BkTxCd/></Ntry>
<Ntry><Amt Ccy="COP">4</Amt><CdtDbtInd>DBIT</CdtDbtInd><Sts><Cd>BOOK</Cd></Sts><AcctSvcrRef>B5</AcctSvcrRef><BkTxCd/>
  <NtryDtls><Btch><NbOfTxs>2</NbOfTxs></Btch></NtryDtls><AddtlNtryInf>RF18123456789 and another</AddtlNtryInf></Ntry>
<Ntry><Amt Ccy="COP">555</Amt><CdtDbtInd>CRDT</CdtDbtInd><Sts><Cd>PDNG</Cd></Sts><BkTxCd/></Ntry>
<Ntry><Amt Ccy="COP">0</Amt><CdtDbtInd>CRDT</CdtDbtInd><Sts><Cd>BOOK</Cd></Sts><BkTxCd/></Ntry>
</Stmt></BkToCstmrStmt>
</Document>
