# ./notarize.ps1 FILE RECORD: notarizes the file, keeps its proof, and asks whether to rely on it.
# It reads ATTESTRY_SERVER and ATTESTRY_TOKEN.
param([Parameter(Mandatory)] [string] $File, [Parameter(Mandatory)] [string] $Record)
$ErrorActionPreference = 'Stop'

function Send-Json([string] $Path, [hashtable] $Body, [hashtable] $Headers) {
  $bytes = [Text.Encoding]::UTF8.GetBytes((ConvertTo-Json $Body))
  try {
    Invoke-RestMethod "$env:ATTESTRY_SERVER$Path" -Method Post -ContentType 'application/json' -Body $bytes -Headers $Headers
  } catch { # after a 429 or a 503, send the same request again later
    [Console]::Error.WriteLine("refused: $_")
    exit 1
  }
}

$File = (Resolve-Path -LiteralPath $File).ProviderPath
$sha256 = (Get-FileHash -LiteralPath $File -Algorithm SHA256).Hash
$headers = @{ Authorization = "Bearer $env:ATTESTRY_TOKEN"; 'Idempotency-Key' = "$sha256-$Record" }
$notarized = Send-Json '/v1/notarize' @{ sha256 = $sha256; subject = $Record } $headers
[IO.File]::WriteAllBytes("$File.proof", [Convert]::FromBase64String($notarized.proof))
"entry $($notarized.entry)"

# A PDF may hold a proof that was revoked, so the server must see the PDF itself.
$content = [IO.File]::ReadAllBytes($File)
$answer = if ([Text.Encoding]::ASCII.GetString($content, 0, [Math]::Min(4, $content.Length)) -ceq '%PDF') {
  Send-Json '/v1/verify/pdf' @{ pdf = [Convert]::ToBase64String($content); proof = $notarized.proof } @{}
} else {
  Send-Json '/v1/verify' @{ sha256 = $sha256; proof = $notarized.proof; hasNoProofInside = $true } @{}
}
"reliable: $($answer.isReliable)"
exit [int](-not $answer.isReliable)
