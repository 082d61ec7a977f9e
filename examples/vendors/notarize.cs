// dotnet run notarize.cs FILE RECORD: notarizes the file, keeps its proof, and asks whether to rely on it.
// It reads ATTESTRY_SERVER and ATTESTRY_TOKEN. To run one file like this, use .NET 10; in a project, drop the next line.
#:property PublishAot=false
using System.Net.Http.Json;
using System.Security.Cryptography;
using System.Text.Json;

var (file, record) = (args[0], args[1]);
using var http = new HttpClient { BaseAddress = new Uri(Environment.GetEnvironmentVariable("ATTESTRY_SERVER")!) };
var content = File.ReadAllBytes(file);
var sha256 = Convert.ToHexString(SHA256.HashData(content));
try
{
    var notarized = await Post("/v1/notarize", new { sha256, subject = record },
        ("Authorization", $"Bearer {Environment.GetEnvironmentVariable("ATTESTRY_TOKEN")}"), ("Idempotency-Key", $"{sha256}-{record}"));
    var proof = notarized.GetProperty("proof").GetBytesFromBase64();
    File.WriteAllBytes($"{file}.proof", proof);
    Console.WriteLine($"entry {notarized.GetProperty("entry").GetInt64()}");

    // A PDF may hold a proof that was revoked, so the server must see the PDF itself.
    var answer = content.AsSpan().StartsWith("%PDF"u8)
        ? await Post("/v1/verify/pdf", new { pdf = content, proof })
        : await Post("/v1/verify", new { sha256, proof, hasNoProofInside = true });
    var isReliable = answer.GetProperty("isReliable").GetBoolean();
    Console.WriteLine($"reliable: {isReliable}");
    return isReliable ? 0 : 1;
}
catch (HttpRequestException refusal) // after a 429 or a 503, send the same request again later
{
    Console.Error.WriteLine($"refused: {refusal.Message}");
    return 1;
}

async Task<JsonElement> Post(string path, object body, params (string Name, string Value)[] headers)
{
    using var request = new HttpRequestMessage(HttpMethod.Post, path) { Content = JsonContent.Create(body) };
    foreach (var (name, value) in headers) request.Headers.Add(name, value);
    using var response = await http.SendAsync(request);
    if (response.IsSuccessStatusCode) return await response.Content.ReadFromJsonAsync<JsonElement>();
    throw new HttpRequestException(await response.Content.ReadAsStringAsync(), null, response.StatusCode);
}
